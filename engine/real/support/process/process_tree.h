#pragma once

#include <ctime>
#include <vector>

/// The process tree of a session leader consists of all processes that the leader has started, in
/// any process group. Processes in sessions of their own belong to the tree as long as their
/// parents are alive.
namespace lightcone::real::support::process {

/// Sends the signal to all processes of the tree. Allocates no memory, so a forked process may call
/// this function.
void signalProcessTree(int leader, int signal);

/// Kills all processes of the tree. Also removes the System V shared memory that they have created
/// since `since`, which the system would otherwise keep. Allocates no memory.
void killProcessTree(int leader, std::time_t since);

/// Returns the ids of all processes of the tree, including the leader.
std::vector<int> processTreeOf(int leader);

/// Sends SIGSTOP to every thread in the tree, and returns the process ids.
std::vector<int> stopProcessTree(int leader);

} // namespace lightcone::real::support::process
