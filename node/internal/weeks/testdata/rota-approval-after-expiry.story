# A request that awaits approval outlives its invite.
ana start 0s
ana create g1 leader
ana ask g1
bob start 0s
ana request g1 bob
all sleep 59m
ana start 0s
bob start 0s
all wait 2m
all compare
ana approve g1
all compare
