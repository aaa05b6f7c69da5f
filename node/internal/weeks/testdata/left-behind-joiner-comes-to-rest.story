# A lost computer asks to join a successor that has been continued without it.
all network 30ms 0
all found leader
bob copy own
all sleep 1h
dee replace on
all sleep 1h
cai meet dee
all sleep 2000h
dee lose bob
all sleep 72h
ana lose bob
all sleep 1h
ana meet cai
all sleep 1h
ana meet bob
all sleep 2000h
dee meet cai
all sleep 72h
cai meet bob
all sleep 2000h
ana meet bob
all sleep 2000h
ana meet dee
all sleep 1h
ana find
all sleep 1h
dee meet ana
all sleep 1h
cai meet dee
all sleep 2000h
