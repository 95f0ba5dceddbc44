#pragma once

#include <string_view>

/// Recognises common phrases for the reason of an election, in the log of any program. Only the few
/// lines around an election are searched.
namespace lightcone::real::logs {

/// Returns true if the line reports that the election timer expired, and does not merely set or
/// name the timer. `isCampaign` is true if the line begins a campaign; such a line need not say
/// which timer it means.
bool mentionsTimerExpiry(std::string_view text, bool isCampaign);

bool mentionsShutdown(std::string_view text);

/// The next two functions are for the line in which a leader steps down.
bool mentionsLostQuorum(std::string_view text);
bool mentionsReason(std::string_view text);

bool mentionsRefusedConnection(std::string_view text);

} // namespace lightcone::real::logs
