# A restored voter leaves before it has inherited the only vote. The room must leave the list before the call returns.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
dee start 0s
bob invite g1 dee
dee backup
all sleep 3h
ana start 0s
dee restore
dee start 0s
all wait 50ms
dee leave g1
