# A member carries a video once a third member is admitted.
ana start 0s
ana create g1 leader
ana ask g1
ana approve g1
ana approve g1
dee start 0s
ana request g1 dee
all sleep 72h
ana start 0s
ana approve g1
cai start 0s
ana request g1 cai
ana video g1 m5
all sleep 3h
ana start 0s
dee start 0s
all wait 3s
ana approve g1
all compare
