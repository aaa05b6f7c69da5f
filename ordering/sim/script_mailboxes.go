package sim

// mailbox implements "mailbox n1 n9 on|off": the administrator n1 adds or removes the mailbox n9. An absent
// mailbox is started; a removed one keeps running.
func (s *script) mailbox(args []string) error {
	n, m, on, err := s.parseOnOff(args)
	if err != nil {
		return err
	}
	m.mailbox = true
	m.leaving = !on
	n.setMailbox(m, on)
	s.labelLastEntry(n, "mailbox "+m.title()+" "+args[2])
	if m.state == notStarted {
		m.start()
	}
	return nil
}

// settle implements "settle n1 n9 on|off": the administrator n1 designates n9 as a voter, or revokes that.
func (s *script) settle(args []string) error {
	n, m, on, err := s.parseOnOff(args)
	if err == nil {
		n.setSettler(m, on)
		s.labelLastEntry(n, "settle "+m.title()+" "+args[2])
	}
	return err
}

// parseOnOff parses the arguments "ACTOR TARGET on|off".
func (s *script) parseOnOff(args []string) (n, m *node, on bool, err error) {
	n, err = s.nodeArg(args, 0)
	if err != nil {
		return nil, nil, false, err
	}
	m, err = s.nodeArg(args, 1)
	if err != nil || len(args) != 3 || n.core == nil {
		return nil, nil, false, usage(err, "the name of a node that runs, another name, and on or off")
	}
	return n, m, args[2] == "on", nil
}
