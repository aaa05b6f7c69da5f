# A computer without peers counts its time off again after its date was in the future.
all network 200ms 0.02
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
cai say g1 m1
cai read g1
cai leave g1
all wait 1s
ana timer g1 168h
cai cut
all wait 3ms
all wait 1s
all wait 3ms
all wait 4s
ana accept
all wait 50ms
ana accept
ana change-roll g1
all wait 4s
ana timer g1 24h
all wait 50ms
ana timer g1 0s
all settle
all sleep 72h
cai start 0s
all wait 1s
cai quit
ana start 0s
all wait 4s
all settle
all wait 50ms
ana cut
all wait 3ms
ana say g1 m2
ana/phone poll g1 m3
ana accept
cai start 0s
cai crash
ana change-roll g1
all wait 4s
ana quit
cai start +240h
all settle
all sleep 20m
all settle
cai start 0s
cai cut
all wait 1s
cai cut
cai create g2 leader
cai say g2 m4
all wait 4s
all settle
all wait 4s
cai change-roll g2
ana start 0s
cai reply m4 m5
all wait 1s
ana/phone vote m3
all wait 4s
cai say g2 m6
all wait 1s
cai reply m4 m7
ana/phone vote m3
all wait 50ms
cai read g2
all settle
all sleep 3h
cai start 0s
cai timer g2 1h
all wait 4s
cai file g2 m8
cai change-roll g2
cai read g2
cai reply m6 m9
all wait 1s
cai forward m6 g2 m10
cai crash
cai start 0s
cai say g2 m11
all wait 1s
all wait 50ms
cai convene g2
all wait 4s
cai ballot g2
cai backup
cai say g2 m12
cai say g2 m13
cai/phone ballot g2
all wait 4s
cai adjourn g2
all wait 4s
all settle
all settle
