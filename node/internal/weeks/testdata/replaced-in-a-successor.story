# A repeated unlinking in the successor must not void the admission of the replacement.
all found lamport
cai find
all sleep 72h
cai carry
dee meet ana
all sleep 2000h
cai find
ana lose bob
all sleep 1h
dee meet ana
all sleep 2000h
dee replace off
