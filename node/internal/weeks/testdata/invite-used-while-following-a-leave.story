# An invite that is used while a computer follows the leave of a linked one brings the person back.
all network 30ms 0.02
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
cai read g1
ana timer g1 168h
all wait 1s
ana say g1 m1
all wait 4s
cai crash
ana crash
cai start 0s
cai say g1 m2
dee start 0s
cai invite g1 dee
all wait 50ms
ana start 0s
all wait 3ms
ana poll g1 m3
all wait 1s
dee link
all wait 4s
ana unblock
all wait 4s
dee accept
all wait 1s
dee/phone say g1 m4
all settle
all sleep 3h
all settle
dee2 start -8760h
bob start 0s
dee2 invite g1 bob
all wait 4s
dee2 quit
bob unblock
all wait 3ms
all wait 1s
all settle
dee start 0s
all wait 4s
dee say g1 m5
bob say g1 m6
bob/phone say g1 m7
dee2 start 0s
dee read g1
dee cut
dee/phone reply m7 m8
bob say g1 m9
dee2 edit m5
all wait 1s
all sleep 200h
ana start 0s
bob start 0s
cai start 0s
all settle
cai delete m2
bob quit
ana/phone say g1 m10
all wait 3ms
cai/phone say g1 m11
all wait 3ms
ana accept
ana edit m1
all wait 50ms
cai/phone delete m11
all wait 1s
ana edit m1
all wait 50ms
cai say g1 m12
ana/phone delete m10
all wait 50ms
ana crash
all heal
all wait 50ms
cai quit
all wait 4s
ana start 0s
all settle
all sleep 3h
ana start 0s
bob start 0s
dee start 0s
dee2 start 0s
ana say g1 m13
bob delete m6
ana timer g1 168h
dee2 say g1 m14
all wait 50ms
bob edit m6
bob/phone poll g1 m15
bob poll g1 m16
all wait 4s
dee2 leave g1
ana forward m11 g1 m17
ana invite g1 dee
