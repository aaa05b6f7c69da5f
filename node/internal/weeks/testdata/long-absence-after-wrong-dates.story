# Days in which a computer is off count, although its peers had wrong dates before.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
all wait 50ms
ana timer g1 24h
all wait 1s
all wait 1s
all wait 50ms
all wait 3ms
ana say g1 m1
all wait 50ms
all sleep 30h
cai start 0s
all wait 4s
bob start 0s
cai invite g1 bob
bob say g1 m7
all wait 50ms
bob say g1 m8
all wait 4s
all wait 4s
ana start 0s
all sleep 72h
ana start 0s
cai start -8760h
ana say g1 m10
all wait 1s
all wait 4s
bob start +240h
all wait 50ms
all wait 1s
ana timer g1 168h
all sleep 120h
ana start 0s
