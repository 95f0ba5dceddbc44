#include "engine/real/logs/etcd/etcd_sentences.h"
#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

/// The beginning of a log message of etcd 3.2 to 3.6, and the clue that the message gives. The
/// peer's id is the value of `field`, or else the last `%x` in `form`.
struct EtcdMessage
{
    std::string_view form;
    ElectionClue clue;
    std::string_view field{};
};

constexpr std::array etcdMessages{
    EtcdMessage{"received signal; shutting down", ElectionClue::Shutdown},
    EtcdMessage{"received %s signal, shutting down", ElectionClue::Shutdown},
    EtcdMessage{"closing etcd server", ElectionClue::Shutdown},
    EtcdMessage{"leadership transfer starting", ElectionClue::LeadershipTransfer,
                "transferee-member-id"},
    EtcdMessage{"%x starts leadership transfer from %x to %x", ElectionClue::LeadershipTransfer},
    EtcdMessage{"slow fdatasync", ElectionClue::SlowDisk},
    EtcdMessage{"sync duration of ", ElectionClue::SlowDisk},
    EtcdMessage{"leader failed to send out heartbeat on time", ElectionClue::LateHeartbeats},
    EtcdMessage{"failed to send out heartbeat on time", ElectionClue::LateHeartbeats},
    // The prober still logs failures for a while after a peer has recovered.
    EtcdMessage{"prober detected unhealthy status", ElectionClue::ProbeFailed, "remote-peer-id"},
    EtcdMessage{"health check for peer %x could not connect", ElectionClue::ProbeFailed},
    EtcdMessage{"lost TCP streaming connection", ElectionClue::Unreachable, "remote-peer-id"},
    EtcdMessage{"lost the TCP streaming connection with peer %x", ElectionClue::Unreachable},
    EtcdMessage{"peer became inactive", ElectionClue::Unreachable, "peer-id"},
    EtcdMessage{"peer %x became inactive", ElectionClue::Unreachable},
    EtcdMessage{"the connection with %x became inactive", ElectionClue::Unreachable},
    EtcdMessage{"established TCP streaming connection", ElectionClue::Reached, "remote-peer-id"},
    EtcdMessage{"established a TCP streaming connection with peer %x", ElectionClue::Reached},
    EtcdMessage{"peer became active", ElectionClue::Reached, "peer-id"},
    EtcdMessage{"peer %x became active", ElectionClue::Reached},
    EtcdMessage{"the connection with %x became active", ElectionClue::Reached},
    EtcdMessage{"added member %x [", ElectionClue::Added},
    EtcdMessage{"added member", ElectionClue::Added, "added-peer-id"},
    EtcdMessage{"removed member %x from", ElectionClue::Removed},
    EtcdMessage{"removed member", ElectionClue::Removed, "removed-remote-peer-id"},
    EtcdMessage{"the member has been permanently removed", ElectionClue::Removed},
    EtcdMessage{"server error error=the member has been permanently removed",
                ElectionClue::Removed},
    EtcdMessage{"message exceeded backend quota", ElectionClue::Full},
    EtcdMessage{"applying raft message exceeded backend quota", ElectionClue::Full},
    EtcdMessage{"alarm NOSPACE raised", ElectionClue::Full},
    EtcdMessage{"alarm raised alarm=NOSPACE", ElectionClue::Full},
};

/// Returns the member id in a field such as ` name=8e9e05c5`, or `"name": "8e9e05c5"` in zap's
/// console format.
std::string_view etcdIdIn(std::string_view text, std::string_view name)
{
    auto value = textAfter(text, name);
    value.remove_prefix(std::min(value.find_first_not_of("=\": "), value.size()));
    return value.substr(0, value.find_first_not_of("0123456789abcdef"));
}

} // namespace

EtcdClue readEtcdClue(std::string_view text)
{
    FormatScanner scan;
    for (const auto& [form, clue, field] : etcdMessages) {
        if (text.empty() || (form.front() != text.front() && form.front() != '%')
            || !scan(text, form)) {
            continue;
        }
        const auto places = static_cast<std::size_t>(std::ranges::count(form, '%'));
        const auto peer = !field.empty() ? etcdIdIn(scan.rest(), field)
            : containsText(form, "%x")   ? scan.field(places - 1)
                                         : std::string_view();
        return field.empty() || !peer.empty() ? EtcdClue{clue, peer} : EtcdClue{};
    }
    return {};
}

ElectionClue readHostJournalClue(const TextLine& line, std::string_view ownProgram)
{
    const std::array<std::string_view, 4> programs{ownProgram, "etcd", "k3s", "rke2"};
    if (const auto change = unitChangeIn(line)) {
        const auto isNamed = [&](auto program) { return change->isNamedAfter(program); };
        return std::ranges::any_of(programs, isNamed) ? clueOf(*change) : ElectionClue::None;
    }
    const auto isWriter = [&](auto program) {
        return !program.empty() && line.program.starts_with(program);
    };
    return std::ranges::any_of(programs, isWriter)
            && containsText(line.text.substr(0, 60), " level=fatal ")
        ? ElectionClue::Fatal
        : ElectionClue::None;
}

} // namespace lightcone::real::logs
