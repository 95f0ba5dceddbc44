#pragma once

namespace lightcone::process {

/// Sends a signal to a program that leads a session, and to all that it has started: in any
/// process group, and also in sessions of their own, as long as their parents live. It allocates
/// no memory, so a forked process may call it.
void signalFamily(int leader, int signal);

} // namespace lightcone::process
