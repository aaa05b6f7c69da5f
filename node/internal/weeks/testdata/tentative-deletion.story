# A message whose deletion is not final yet is in no export, and neither is its edit.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana crash
bob say g1 m1
bob edit m1
bob delete m1
all settle
