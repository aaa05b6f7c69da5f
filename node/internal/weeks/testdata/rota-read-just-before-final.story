# Bob reads dee's tentative message. A moment later it becomes final, after a message of ana's that he has not read. Dee must
# still see that he has read hers.
all network 2ms 0
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all compare
bob quit
dee start 0s
ana invite g1 dee
all compare
dee quit
all wait 3s
all sleep 3h
dee start 0s
dee say g1 m1
bob start 0s
all compare
all sleep 3h
ana start 0s
ana say g1 m2
all wait 3s
dee start 0s
all compare
ana quit
all wait 3s
all sleep 3h
bob start 0s
bob read g1
dee start 0s
all compare
