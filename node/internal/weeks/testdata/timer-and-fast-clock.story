# One start with a date in the future erases nothing for others.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana timer g1 168h
ana say g1 m1
all settle
ana quit
ana start +8760h
all settle
