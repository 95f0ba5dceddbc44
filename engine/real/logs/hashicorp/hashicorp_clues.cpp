#include "engine/real/logs/hashicorp/hashicorp_clues.h"

#include "engine/real/logs/members/sentence.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

constexpr std::array<std::pair<std::string_view, Clue>, 22> hashicorpMessages{{
    {"caught: signal=terminated", Clue::Shutdown},
    {"caught: signal=interrupt", Clue::Shutdown},
    {"caught signal: terminated", Clue::Shutdown},
    {"caught signal: interrupt", Clue::Shutdown},
    {"requesting shutdown", Clue::Shutdown},
    {"shutting down server", Clue::Shutdown},
    {"server starting leave", Clue::Shutdown},
    {"vault shutdown triggered", Clue::Shutdown},
    {"openbao shutdown triggered", Clue::Shutdown},
    {"starting leadership transfer", Clue::HandOver},
    {"attempting to transfer leadership", Clue::HandOver},
    {"successfully transferred leadership", Clue::HandOver},
    {"stepping down from active operation", Clue::HandOver},
    {"failed to contact quorum", Clue::LostQuorum},
    {"removed ourself", Clue::Removed},
    {"failed to heartbeat to", Clue::Unreachable},
    {"failed to make requestvote", Clue::Unreachable},
    {"failed to appendentries to", Clue::Unreachable},
    {"pipelining replication", Clue::Reached},
    {"peer has newer term", Clue::HigherTerm},
    {"failed to commit logs", Clue::Full},
    {"failed to append to logs", Clue::Full},
}};

/// "{Voter ID ADDRESS}", "peer=ADDRESS", or "… to ADDRESS: error" in old versions.
std::string_view hashicorpPeer(std::string_view text)
{
    Scan scan;
    if (scan(textAfter(text, "oter "), "%s %s}")) {
        return scan.word(1);
    }
    const auto field = hashicorpField(text, "peer");
    const auto word = scan(textAfter(text, " to "), "%s") ? scan.word(0) : std::string_view();
    const auto address = word.substr(0, word.find_last_not_of(':') + 1);
    return !field.empty() ? field : hasPart(address, ":") ? address : std::string_view();
}

HashicorpClue changeOfMembership(std::string_view text)
{
    Scan scan;
    const bool isOld = scan(textAfter(text, "configuration with "), "%s (%s,");
    const auto command = isOld ? scan.word(0) : hashicorpField(text, "command");
    const auto id = isOld ? scan.word(1) : hashicorpField(text, "server-id");
    return id.empty()                ? HashicorpClue{}
        : command == "RemoveServer"  ? HashicorpClue{Clue::Removed, id}
        : command.starts_with("Add") ? HashicorpClue{Clue::Added, id}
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
    const auto clue = known != hashicorpMessages.end() ? known->second : Clue::None;
    if (clue == Clue::Unreachable || clue == Clue::Reached || clue == Clue::HigherTerm) {
        const auto peer = hashicorpPeer(text);
        return peer.empty() ? HashicorpClue{} : HashicorpClue{clue, peer};
    }
    return {clue != Clue::Full || hasPart(lower, "no space left") ? clue : Clue::None};
}

} // namespace lightcone::real::logs
