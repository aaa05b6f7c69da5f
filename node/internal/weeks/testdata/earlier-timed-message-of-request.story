# The report about a later message must not start the timer of an earlier one that is still withheld.
all network 200ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
bob quit
ana direct bob
ana say ana+bob m1
ana timer ana+bob 1h
ana say ana+bob m2
box start 0s
ana mailbox own stores
all wait 4s
ana say ana+bob m3
all wait 4s
all sleep 3h
