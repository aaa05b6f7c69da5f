# A voter that has returned as another instance makes nobody eligible, so the other voter stops campaigning.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
cai start 0s
ana invite g1 cai
dee start 0s
ana invite g1 dee
ana link
all wait 1m
ana backup
ana say g1 m1
all wait 10s
bob quit
cai quit
all wait 10s
ana restore
ana start 0s
all rest 1m
