#pragma once

#include <ctime>
#include <vector>

/// The family of a program that leads a session is all that it has started: in any process group,
/// and also in sessions of their own, as long as their parents live.
namespace lightcone::real::support::process {

/// It allocates no memory, so a forked process may call it.
void signalProcessTree(int leader, int signal);

/// Also removes the System V shared memory that these processes have made since that time, which
/// the system would keep. It allocates no memory either.
void killProcessTree(int leader, std::time_t since);

/// With the leader.
std::vector<int> processTreeOf(int leader);

/// Sends SIGSTOP to every thread, and returns the processes.
std::vector<int> stopProcessTree(int leader);

} // namespace lightcone::real::support::process
