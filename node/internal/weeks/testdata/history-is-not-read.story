# The history that a new device gets gives no read receipt, and stays unread on the first device.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana say g1 m1
all settle
bob link
all settle
