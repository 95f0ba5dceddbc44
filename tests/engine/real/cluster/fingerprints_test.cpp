#include "engine/node/catalog.h"
#include "engine/real/cluster/wire/messages.h"

#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

// Do not change a number: the peers and data directories of the last release depend on these types.
TEST(Fingerprints, OfMessagesAndDisksDoNotChange)
{
    const std::vector<std::tuple<std::string, std::uint64_t, std::uint64_t>> pinned{
        {"load_balancer", 0xF48D7352239E9FE6, 0x5A486FA4A8236D2A},
        {"partitioning", 0x81158AF0A73D97AE, 0x718A0341E8BB7B50},
        {"paxos", 0x26F87225B1C34B6B, 0x3AF9861D24AB807B},
        {"raft", 0xACEECDE8AAF40238, 0xC7D45D7CEF10BBE3},
        {"replication", 0x4127F99AB8C469D3, 0x179D4917A46975BD},
        {"saga", 0x46AC72DCA4D87A3B, 0xB0CB04FB472B32C8},
        {"two_phase_commit", 0x850BC3F72795F2AC, 0x52C414BD20F890AD},
    };
    for (const auto& [id, messages, disk] : pinned) {
        const auto& protocol = *node::findProtocol(id);
        EXPECT_EQ(messageShapes(protocol.card()), messages) << id;
        EXPECT_EQ(describe::fingerprint(*protocol.makeDisk()->describe().shape()), disk) << id;
    }
}

} // namespace
} // namespace lightcone::real::cluster
