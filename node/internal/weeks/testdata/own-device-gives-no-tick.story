# A newly linked device does not count as a recipient.
all network 200ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana crash
bob say g1 m1
bob link
all wait 50ms
all wait 200ms
all wait 200ms
all wait 200ms
all wait 200ms
all settle
