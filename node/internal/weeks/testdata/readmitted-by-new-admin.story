# A removed person returns by the invite of a device that became an administrator afterwards.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana remove g1 bob
all settle
ana link
all settle
ana quit
ana2 invite g1 bob
