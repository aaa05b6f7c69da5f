# A linked device that was admitted while it was off is removed together with its owner.
ana start 0s
bob start 0s
box start 0s
bob link
bob mailbox own settles
all settle
bob2 quit
ana create g1 lamport
ana invite g1 bob
all wait 4s
all settle
ana remove g1 bob
all settle
bob quit
ana say g1 m1
bob2 start 0s
all wait 20s
