#include "engine/real/logs/etcd/etcd_sentences.h"
#include "engine/real/logs/members/sentence.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

/// The beginning of a message of etcd 3.2 to 3.6. A peer is its last `%x`, or the value of `field`.
struct EtcdMessage
{
    std::string_view form;
    Clue clue;
    std::string_view field{};
};

constexpr std::array etcdMessages{
    EtcdMessage{"received signal; shutting down", Clue::Shutdown},
    EtcdMessage{"received %s signal, shutting down", Clue::Shutdown},
    EtcdMessage{"closing etcd server", Clue::Shutdown},
    EtcdMessage{"leadership transfer starting", Clue::HandOver, "transferee-member-id"},
    EtcdMessage{"%x starts leadership transfer from %x to %x", Clue::HandOver},
    EtcdMessage{"slow fdatasync", Clue::SlowDisk},
    EtcdMessage{"sync duration of ", Clue::SlowDisk},
    EtcdMessage{"leader failed to send out heartbeat on time", Clue::LateHeartbeats},
    EtcdMessage{"failed to send out heartbeat on time", Clue::LateHeartbeats},
    // The prober complains for a while after a peer is back.
    EtcdMessage{"prober detected unhealthy status", Clue::ProbeFailed, "remote-peer-id"},
    EtcdMessage{"health check for peer %x could not connect", Clue::ProbeFailed},
    EtcdMessage{"lost TCP streaming connection", Clue::Unreachable, "remote-peer-id"},
    EtcdMessage{"lost the TCP streaming connection with peer %x", Clue::Unreachable},
    EtcdMessage{"peer became inactive", Clue::Unreachable, "peer-id"},
    EtcdMessage{"peer %x became inactive", Clue::Unreachable},
    EtcdMessage{"the connection with %x became inactive", Clue::Unreachable},
    EtcdMessage{"established TCP streaming connection", Clue::Reached, "remote-peer-id"},
    EtcdMessage{"established a TCP streaming connection with peer %x", Clue::Reached},
    EtcdMessage{"peer became active", Clue::Reached, "peer-id"},
    EtcdMessage{"peer %x became active", Clue::Reached},
    EtcdMessage{"the connection with %x became active", Clue::Reached},
    EtcdMessage{"added member %x [", Clue::Added},
    EtcdMessage{"added member", Clue::Added, "added-peer-id"},
    EtcdMessage{"removed member %x from", Clue::Removed},
    EtcdMessage{"removed member", Clue::Removed, "removed-remote-peer-id"},
    EtcdMessage{"the member has been permanently removed", Clue::Removed},
    EtcdMessage{"server error error=the member has been permanently removed", Clue::Removed},
    EtcdMessage{"message exceeded backend quota", Clue::Full},
    EtcdMessage{"applying raft message exceeded backend quota", Clue::Full},
    EtcdMessage{"alarm NOSPACE raised", Clue::Full},
    EtcdMessage{"alarm raised alarm=NOSPACE", Clue::Full},
};

/// The id in ` name=8e9e05c5`, or in `"name": "8e9e05c5"` of the console form.
std::string_view etcdIdIn(std::string_view text, std::string_view name)
{
    auto value = textAfter(text, name);
    value.remove_prefix(std::min(value.find_first_not_of("=\": "), value.size()));
    return value.substr(0, value.find_first_not_of("0123456789abcdef"));
}

} // namespace

EtcdClue readEtcdClue(std::string_view text)
{
    Scan scan;
    for (const auto& [form, clue, field] : etcdMessages) {
        if (text.empty() || (form.front() != text.front() && form.front() != '%')
            || !scan(text, form)) {
            continue;
        }
        const auto places = static_cast<std::size_t>(std::ranges::count(form, '%'));
        const auto peer = !field.empty() ? etcdIdIn(scan.rest(), field)
            : hasPart(form, "%x")        ? scan.word(places - 1)
                                         : std::string_view();
        return field.empty() || !peer.empty() ? EtcdClue{clue, peer} : EtcdClue{};
    }
    return {};
}

Clue readClueOfHost(std::string_view program, std::string_view text)
{
    constexpr std::array<std::string_view, 3> units{"etcd", "k3s", "rke2"};
    const auto isUnit = [&](std::string_view name) {
        return std::ranges::any_of(units, [&](auto unit) { return name.starts_with(unit); });
    };
    const bool dies = program == "systemd"
        ? isUnit(text) && hasPart(text, "ain process exited") && !hasPart(text, "status=0")
            && !hasPart(text, "status=15/TERM")
        : isUnit(program) && hasPart(text.substr(0, 60), " level=fatal ");
    return dies ? Clue::Fatal : Clue::None;
}

} // namespace lightcone::real::logs
