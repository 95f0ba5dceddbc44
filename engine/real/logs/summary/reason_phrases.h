#pragma once

#include <string_view>

/// The usual words for a reason, in any program's log. Only the few lines around an election are
/// searched for them.
namespace lightcone::real::logs {

/// Whether the line says that the election timer ran out, and does not merely set or name it.
/// isCampaign: the line begins a campaign, so it need not say which timer it means.
bool mentionsTimerExpiry(std::string_view text, bool isCampaign);

bool mentionsShutdown(std::string_view text);

/// These are for the line with which a leader steps down.
bool mentionsLostQuorum(std::string_view text);
bool mentionsReason(std::string_view text);

bool mentionsRefusedConnection(std::string_view text);

} // namespace lightcone::real::logs
