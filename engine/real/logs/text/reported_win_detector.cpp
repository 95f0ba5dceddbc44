#include "engine/real/logs/text/reported_win_detector.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t reachOfVerb = 26;
/// The max difference between the numbers of two nodes. A more distant number is something else,
/// such as a port.
constexpr unsigned maxBetweenPeers = 16;

std::string_view beforeNumber(std::string_view name)
{
    return name.substr(0, name.find_last_not_of("0123456789") + 1);
}

std::optional<unsigned> numberAtEnd(std::string_view name)
{
    name.remove_prefix(beforeNumber(name).size());
    unsigned number = 0;
    const auto read = std::from_chars(name.data(), name.data() + name.size(), number);
    return read.ec == std::errc() ? std::optional(number) : std::nullopt;
}

/// Returns "2" if the text ends with "Node 2" or "node-2 has". Returns an empty string if the node
/// is not the subject, as in "vote from node 2".
std::string_view subjectAtEnd(std::string_view text)
{
    for (const std::string_view word : {" been", " has", " was", " is"}) {
        text.remove_suffix(text.ends_with(word) ? word.size() : 0);
    }
    auto rest = beforeNumber(text);
    const auto number = text.substr(rest.size());
    rest = rest.substr(0, rest.find_last_not_of(" -_#") + 1);
    const auto noun = inLowerCase(rest.substr(rest.find_last_of(" \t\"]:") + 1));
    rest.remove_suffix(noun.size());
    constexpr std::array<std::string_view, 7> nouns{"node",   "server", "peer", "replica",
                                                    "member", "n",      "s"};
    const bool isObject =
        rest.ends_with("from ") || rest.ends_with(" to ") || rest.ends_with(" by ");
    return !isObject && std::ranges::contains(nouns, noun) ? number : std::string_view();
}

/// Returns the number of the node that the text describes as a winner, or if `wins` is false, as a
/// candidate or follower.
std::string_view subjectOfRole(std::string_view text, bool wins)
{
    for (auto at = text.find(' '); at != text.npos; at = text.find(' ', at + 1)) {
        const auto rest = text.substr(at + 1, reachOfVerb);
        const auto has = [&](std::string_view part) { return rest.find(part) != rest.npos; };
        if (rest.starts_with("bec")) {
            const bool fits = wins
                ? has("eader") || has("LEADER")
                : has("andidate") || has("ollower") || has("CANDIDATE") || has("FOLLOWER");
            return fits ? subjectAtEnd(text.substr(0, at)) : std::string_view();
        }
        if (wins ? rest.starts_with("won ") || rest.starts_with("wins ")
                    || rest.starts_with("elected")
                 : rest.starts_with("start") || rest.starts_with("timed out")
                    || rest.starts_with("election")) {
            return subjectAtEnd(text.substr(0, at));
        }
    }
    return {};
}

/// Returns "db2" for "db2 is now the primary", and "2" for "node 2 became master". The result is
/// empty if the text does not name the new primary.
std::string_view namedPrimaryIn(std::string_view text)
{
    thread_local auto clause =
        Pattern::compile(R"((?i)(?:\b(?:node|server|peer|replica|member)[ _#-]?(\d+)|)"
                         R"((?<!\S)(?<!term )((?:[a-z]|\d+\.\d+\.)[\w.:-]*\d)) )"
                         R"((?:(?:has|is|was|been|successfully) )*)"
                         R"((?:bec|assum|enter|now|elected|promot|transition|turn|chang|switch))"
                         R"([\w ]{0,40}? (?:primary|master)\b)",
                         Pattern::Anchors::Text)
            .value();
    return clause.search(text) ? clause.group(clause.group(1U).empty() ? 2U : 1U)
                               : std::string_view();
}

/// Returns true for "db1" and "db1.example.org:27017", and for "n1" and "node1".
bool mayNameSameNode(std::string_view one, std::string_view other)
{
    const auto hostOf = [](std::string_view name) {
        return name.substr(0, name.find_first_of(name.front() > '9' ? ".:" : ":"));
    };
    return !other.empty()
        && (hostOf(one) == hostOf(other)
            || (numberAtEnd(hostOf(one))
                && numberAtEnd(hostOf(one)) == numberAtEnd(hostOf(other))));
}

} // namespace

std::string ReportedWinDetector::otherWinner(const ParsedLine& line, std::string_view writer)
{
    const bool wins =
        line.has(MeaningSlot::Role) && raftRoleIn(line[MeaningSlot::Role]) == RaftRole::Leader;
    const auto primary =
        wins && line.isGuessed(MeaningSlot::Role) ? namedPrimaryIn(line[MeaningSlot::Text]) : "";
    if (!primary.empty() && (!beforeNumber(primary).empty() || !numberAtEnd(writer))) {
        return std::string(mayNameSameNode(primary, writer) ? "" : primary);
    }
    const auto own = line.has(MeaningSlot::Role) ? numberAtEnd(writer) : std::nullopt;
    if (!own) {
        return {};
    }
    const auto known = m_ownNumbers.find(writer);
    const bool isKnown = known != m_ownNumbers.end();
    const auto subject = !primary.empty() ? primary
        : wins || !isKnown                ? subjectOfRole(line[MeaningSlot::Text], wins)
                                          : "";
    const auto number = numberAtEnd(subject);
    if (!number) {
        return {};
    }
    if (!wins) {
        m_ownNumbers.emplace(writer, *number);
        return {};
    }
    const auto self = isKnown ? known->second : *own;
    const auto distance = std::max(self, *number) - std::min(self, *number);
    if (distance == 0 || distance > maxBetweenPeers || *own + *number < self) {
        return {};
    }
    const auto prefix = beforeNumber(writer);
    const bool isPadded = writer[prefix.size()] == '0';
    return fmt::format("{}{:0{}}", prefix, *own + *number - self,
                       isPadded ? writer.size() - prefix.size() : 1);
}

} // namespace lightcone::real::logs
