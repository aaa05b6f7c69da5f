# Lines that a member saw before it was admitted again give no read receipt for the history that it then gets.
all network 200ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
ana link
all wait 1s
all wait 3ms
ana crash
ana2 poll g1 m4
all wait 1s
bob start 0s
cai invite g1 bob
all sleep 72h
bob start 0s
bob say g1 m7
dee start 0s
bob invite g1 dee
bob/phone poll g1 m10
bob crash
dee read g1
ana start 0s
ana2 start 0s
ana2 remove g1 bob
ana say g1 m14
