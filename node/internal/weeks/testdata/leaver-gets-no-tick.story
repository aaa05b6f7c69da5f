# Both devices of a person leave. The copy on the linked device gives the last message no tick.
all network 2ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
ana/phone say g1 m1
all wait 50ms
box start 0s
ana mailbox g1 stores
cai backup
all wait 3ms
cai link
all wait 50ms
cai read g1
cai say g1 m2
all settle
all wait 50ms
ana/phone poll g1 m3
all wait 4s
ana say g1 m4
all settle
ana crash
cai say g1 m5
cai leave g1
