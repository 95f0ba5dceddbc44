#include "engine/real/logs/hashicorp/hashicorp_clues.h"

#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

constexpr std::array<std::pair<std::string_view, ElectionClue>, 22> hashicorpMessages{{
    {"caught: signal=terminated", ElectionClue::Shutdown},
    {"caught: signal=interrupt", ElectionClue::Shutdown},
    {"caught signal: terminated", ElectionClue::Shutdown},
    {"caught signal: interrupt", ElectionClue::Shutdown},
    {"requesting shutdown", ElectionClue::Shutdown},
    {"shutting down server", ElectionClue::Shutdown},
    {"server starting leave", ElectionClue::Shutdown},
    {"vault shutdown triggered", ElectionClue::Shutdown},
    {"openbao shutdown triggered", ElectionClue::Shutdown},
    {"starting leadership transfer", ElectionClue::LeadershipTransfer},
    {"attempting to transfer leadership", ElectionClue::LeadershipTransfer},
    {"successfully transferred leadership", ElectionClue::LeadershipTransfer},
    {"stepping down from active operation", ElectionClue::LeadershipTransfer},
    {"failed to contact quorum", ElectionClue::LostQuorum},
    {"removed ourself", ElectionClue::Removed},
    {"failed to heartbeat to", ElectionClue::Unreachable},
    {"failed to make requestvote", ElectionClue::Unreachable},
    {"failed to appendentries to", ElectionClue::Unreachable},
    {"pipelining replication", ElectionClue::Reached},
    {"peer has newer term", ElectionClue::HigherTerm},
    {"failed to commit logs", ElectionClue::Full},
    {"failed to append to logs", ElectionClue::Full},
}};

/// Returns the peer's address in "{Voter ID ADDRESS}" or "peer=ADDRESS". Old versions write "… to
/// ADDRESS: error".
std::string_view hashicorpPeer(std::string_view text)
{
    FormatScanner scan;
    if (scan(textAfter(text, "oter "), "%s %s}")) {
        return scan.field(1);
    }
    const auto field = hashicorpField(text, "peer");
    const auto word = scan(textAfter(text, " to "), "%s") ? scan.field(0) : std::string_view();
    const auto address = word.substr(0, word.find_last_not_of(':') + 1);
    return !field.empty() ? field : containsText(address, ":") ? address : std::string_view();
}

HashicorpClue changeOfMembership(std::string_view text)
{
    FormatScanner scan;
    const bool isOld = scan(textAfter(text, "configuration with "), "%s (%s,");
    const auto command = isOld ? scan.field(0) : hashicorpField(text, "command");
    const auto id = isOld ? scan.field(1) : hashicorpField(text, "server-id");
    return id.empty()                ? HashicorpClue{}
        : command == "RemoveServer"  ? HashicorpClue{ElectionClue::Removed, id}
        : command.starts_with("Add") ? HashicorpClue{ElectionClue::Added, id}
                                     : HashicorpClue{};
}

} // namespace

std::string_view hashicorpField(std::string_view text, std::string_view name)
{
    for (auto at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
        auto value = text.substr(at + name.size());
        if (at > 0 && text[at - 1] == ' ' && takePrefix(value, "=")) {
            const char end = takePrefix(value, "\"") ? '"' : ' ';
            return value.substr(0, value.find(end));
        }
    }
    return {};
}

HashicorpClue readHashicorpClue(std::string_view text, std::string_view lower)
{
    takePrefix(lower, "==> ");
    if (lower.starts_with("updating configuration")) {
        return changeOfMembership(text);
    }
    const auto* known = std::ranges::find_if(
        hashicorpMessages, [&](const auto& each) { return lower.starts_with(each.first); });
    const auto clue = known != hashicorpMessages.end() ? known->second : ElectionClue::None;
    if (clue == ElectionClue::Unreachable || clue == ElectionClue::Reached
        || clue == ElectionClue::HigherTerm) {
        const auto peer = hashicorpPeer(text);
        return peer.empty() ? HashicorpClue{} : HashicorpClue{clue, peer};
    }
    return {clue != ElectionClue::Full || containsText(lower, "no space left")
                ? clue
                : ElectionClue::None};
}

} // namespace lightcone::real::logs
