#include "engine/faults/network/links.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace lightcone::faults::network {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

const std::vector<NodeId> members{NodeId(1), NodeId(2), NodeId(3)};
const std::vector<NodeId> clients{clientId(1)};

/// "1-2 cut", "1>c healed".
template <class Fault>
std::vector<std::string> linksAsText(const Fault& fault)
{
    const auto name = [](NodeId node) {
        return isClient(node) ? std::string("c") : std::to_string(node.value);
    };
    std::vector<std::string> texts;
    for (const auto& link : linksOf(fault, {members, clients})) {
        const auto* arrow = link.direction == trace::Direction::Both ? "-" : ">";
        texts.push_back(name(link.from) + arrow + name(link.to) + (link.cut ? " cut" : " healed"));
    }
    return texts;
}

TEST(LinksOf, ACutKeepsItsDirection)
{
    EXPECT_THAT(linksAsText(Cut{NodeId(1), NodeId(2)}), ElementsAre("1-2 cut"));
    EXPECT_THAT(linksAsText(Cut{NodeId(2), NodeId(1), trace::Direction::OneWay}),
                ElementsAre("2>1 cut"));
    EXPECT_THAT(linksAsText(Heal{NodeId(1), NodeId(2)}), ElementsAre("1-2 healed"));
}

TEST(LinksOf, APartitionCutsBetweenGroupsAndHealsWithinThem)
{
    EXPECT_THAT(linksAsText(Partition{{{NodeId(1), NodeId(2)}, {NodeId(3)}}}),
                ElementsAre("1-2 healed", "1-3 cut", "2-3 cut"));
    EXPECT_THAT(linksAsText(Partition{{{NodeId(1)}}}),
                ElementsAre("1-2 cut", "1-3 cut", "2-3 healed"))
        << "members that are not named form one more group";
    EXPECT_THAT(
        linksAsText(Partition{{{NodeId(1), clientId(1)}}}),
        ElementsAre("1-2 cut", "1-3 cut", "1-c healed", "2-3 healed", "2-c cut", "3-c cut"));
}

TEST(LinksOf, ClientsStillReachAnIsolatedNode)
{
    EXPECT_THAT(linksAsText(Isolate{NodeId(2)}), ElementsAre("2-1 cut", "2-3 cut"));
    EXPECT_THAT(linksAsText(Rejoin{NodeId(2)}),
                ElementsAre("2-1 healed", "2-3 healed", "2-c healed"));
}

TEST(LinksOf, HealAllReachesEveryLink)
{
    EXPECT_THAT(linksAsText(HealAll{}),
                ElementsAre("1-2 healed", "1-3 healed", "1-c healed", "2-3 healed", "2-c healed",
                            "3-c healed"));
    EXPECT_THAT(linksOf(HealAll{}, {}), IsEmpty());
}

} // namespace
} // namespace lightcone::faults::network
