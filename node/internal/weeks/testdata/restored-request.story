# A restored request does not fork the conversation that its recipient has joined since the backup.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
all settle
ana quit
bob direct ana
bob say ana+bob m1
bob mailbox own settles
bob backup
ana start 0s
box crash
all wait 4s
all settle
all sleep 20m
bob restore
bob start 0s
all settle
