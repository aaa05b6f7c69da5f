# A restored computer admits its linked one again, which has joined and left the group since the backup.
all network 30ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
ana crash
bob backup
dee start 0s
bob invite g1 dee
bob link
all settle
all wait 1s
bob2 leave g1
bob restore
bob2 crash
bob start 0s
all heal
all settle
