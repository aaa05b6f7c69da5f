# A direct conversation says that it needs a recovery after a restore.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana direct bob
ana say ana+bob m1
all settle
bob accept
all settle
ana backup
ana say ana+bob m2
bob say ana+bob m3
all settle
ana restore
ana start 0s
all settle
bob say ana+bob m4
