/* The model of tests/support/abstract_commit.h for SPIN, with 8 participants. Each set of
   participants is a byte. Each action is one step, so that both have the same states. */
byte voted, heard, committed, aborted;
bool commits, aborts;

#define ME (1 << _pid)
#define WORKING (((voted | committed | aborted) & ME) == 0)
#define UNDECIDED (!commits && !aborts)
#define CONSISTENT assert(committed == 0 || aborted == 0)

active [8] proctype participant() {
end: do
    :: d_step { WORKING -> voted = voted | ME }
    :: d_step { WORKING -> aborted = aborted | ME; CONSISTENT }
    :: d_step { UNDECIDED && (voted & ME) != 0 -> heard = heard | ME }
    :: d_step { commits -> committed = committed | ME; CONSISTENT }
    :: d_step { aborts -> aborted = aborted | ME; CONSISTENT }
    od
}

active proctype coordinator() {
end: do
    :: d_step { UNDECIDED && heard == 255 -> commits = true }
    :: d_step { UNDECIDED -> aborts = true }
    od
}
