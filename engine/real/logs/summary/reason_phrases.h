#pragma once

#include <string_view>

/// Recognises common phrases for the reason of an election, in the log of any program. Only the few
/// lines around an election are searched.
namespace lightcone::real::logs {

/// Returns true if the line reports that the election timer expired, and does not merely set or
/// name the timer. `isCampaign` is true if the line begins a campaign; such a line need not say
/// which timer it means.
bool mentionsTimerExpiry(std::string_view text, bool isCampaign);

/// Returns true if the line reports a shutdown, which may be that of a single component.
bool mentionsShutdown(std::string_view text);

/// For a line that mentions a shutdown: returns true if the whole process is meant.
bool mentionsProcessShutdown(std::string_view text);

/// Returns true if the line says that its program aborts, or that a signal has killed one of the
/// program's processes.
bool mentionsAbort(std::string_view text);

/// For the line in which a leader steps down.
bool mentionsLostQuorum(std::string_view text);

/// For the line in which a node changes its role.
bool mentionsReason(std::string_view text);

/// Returns true if the line reports any kind of problem. Such a line is quoted, but proves nothing.
bool mentionsProblem(std::string_view text);

bool mentionsRefusedConnection(std::string_view text);

} // namespace lightcone::real::logs
