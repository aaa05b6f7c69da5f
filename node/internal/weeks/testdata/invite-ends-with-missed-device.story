# The removal of a device that was linked during its owner's removal ends a newer invite, and the inviter is told.
all network 200ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
dee cut
dee file g1 m1
dee accept
ana reply m1 m2
dee say g1 m3
all wait 1s
ana cut
ana say g1 m4
all settle
dee read g1
all wait 50ms
dee backup
ana edit m4
ana poll g1 m5
dee direct ana
dee say ana+dee m6
ana read ana+dee
dee say g1 m7
ana say g1 m8
all wait 50ms
all sleep 72h
ana start 0s
dee start 0s
all settle
dee poll ana+dee m9
all wait 50ms
dee link
dee2 reply m6 m10
ana remove g1 dee
bob start 0s
ana invite g1 bob
