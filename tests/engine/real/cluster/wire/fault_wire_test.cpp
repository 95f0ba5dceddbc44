#include "engine/real/cluster/wire/control.h"

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;
using faults::network::DiskKind;

std::string hex(std::string_view bytes)
{
    constexpr std::string_view digits = "0123456789abcdef";
    std::string text;
    for (const unsigned char byte : bytes) {
        text += digits[byte / 16];
        text += digits[byte % 16];
    }
    return text;
}

struct Sample
{
    std::string_view name;
    Fault fault;
    std::string_view bytes;
};

std::vector<Sample> samples()
{
    const NodeId a(1);
    const NodeId b(2);
    const faults::network::Rule slowVotes{
        faults::network::RuleAction::Delay, "Vote", a, {}, 0.5, 20ms, 3};
    return {
        {"crash", faults::network::Crash{a}, "030100010178"},
        {"pause", faults::network::Pause{a}, "030101010178"},
        {"resume", faults::network::Resume{a}, "030102010178"},
        {"cut", faults::network::Cut{a, b, trace::Direction::OneWay}, "0301030102010178"},
        {"heal", faults::network::Heal{a, b}, "0301040102000178"},
        {"partition", faults::network::Partition{{{a}, {b}}}, "03010502010101020178"},
        {"isolate", faults::network::Isolate{a}, "030106010178"},
        {"rejoin", faults::network::Rejoin{a}, "030107010178"},
        {"heal all", faults::network::HealAll{}, "030107000178"},
        {"link", ResetLinks{a, b, true}, "03010801020100000000000000000000010178"},
        {"add a rule", faults::network::AddRule{slowVotes, "r"},
         "03010901720204566f74650100000000000000e03f80b48913030178"},
        {"remove a rule", faults::network::RemoveRule{"r"}, "03010a01720178"},
        {"remove all rules", faults::network::ClearRules{}, "03010a000178"},
        {"clock", faults::network::SetClock{a, -1s, 2.0},
         "03010b0101ffa7d6b9070100000000000000400178"},
        {"slow disk", faults::network::SetDisk{a, {DiskKind::Slow, 10, {}, 1}},
         "03010c01000000000000244000000178"},
        {"late disk", faults::network::SetDisk{a, {DiskKind::Slow, 10, 20ms, 1}},
         "03010c01000000000000f03f80b48913000178"},
        {"full disk", faults::network::SetDisk{a, {DiskKind::Full, 10, {}, 1}},
         "03010c01000000000000f03f00010178"},
        {"healthy disk", faults::network::SetDisk{a, {}}, "03010c01000000000000f03f00000178"},
    };
}

TEST(FaultWire, BytesStay)
{
    for (const auto& sample : samples()) {
        const auto body = toBody(ExplorerMessage(InjectFault{1, sample.fault, "x"}));
        EXPECT_EQ(hex(body), sample.bytes) << sample.name;
    }
}

TEST(FaultWire, ReadsWhatItWrites)
{
    for (const auto& sample : samples()) {
        const auto body = toBody(ExplorerMessage(InjectFault{1, sample.fault, "x"}));
        const auto read = readExplorerMessage(body);
        ASSERT_TRUE(read) << sample.name;
        const auto& command = std::get<InjectFault>(*read);
        EXPECT_EQ(command.line, "x");
        EXPECT_EQ(command.fault.index(), sample.fault.index()) << sample.name;
        EXPECT_EQ(hex(toBody(*read)), sample.bytes) << sample.name;
    }
}

} // namespace
} // namespace lightcone::real::cluster
