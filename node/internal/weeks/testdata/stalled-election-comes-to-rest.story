# A lost and a sold computer each take the other for an eligible voter, and neither can lead.
all network 2ms 0
all found leader
ana meet bob
all sleep 72h
bob find
all sleep 2000h
cai replace off
all sleep 72h
cai meet ana
all sleep 72h
dee meet ana
all sleep 1h
dee find
all sleep 72h
dee carry
all sleep 2000h
dee carry
all sleep 72h
ana find
all sleep 72h
cai meet bob
all sleep 72h
bob lose ana
all sleep 72h
cai meet ana
all sleep 1h
cai meet ana
all sleep 1h
ana meet dee
all sleep 2000h
