# A mailbox that gets a request while its date is a year behind keeps the request.
all network 30ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
ana direct bob
box start 0s
bob mailbox own settles
all sleep 3h
ana start 0s
bob start 0s
box start -8760h
all settle
ana say ana+bob m17
