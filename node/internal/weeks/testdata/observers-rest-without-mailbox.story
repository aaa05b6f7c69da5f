# Two members without seats and with different logs stop relaying their statuses to the absent mailbox.
all network 30ms 0.02
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 settles
all wait 4s
all wait 1s
all wait 50ms
ana timer g1 1h
all wait 1s
ana invite g1 dee
ana cut
all wait 4s
all wait 1s
all wait 3ms
box quit
all settle
all sleep 20m
box start 0s
cai start 0s
cai2 start 0s
all settle
all wait 3ms
cai quit
all wait 1s
all wait 1s
all settle
all wait 1s
all settle
all sleep 30h
ana start -8760h
box start 0s
cai2 start 0s
all wait 50ms
all wait 50ms
box quit
all wait 50ms
cai start 0s
ana invite g1 cai
all wait 1s
cai2 start 0s
all rest 1m0s
