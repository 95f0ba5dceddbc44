#include "views/panels/timeline/canvas/folding.h"
#include "views/panels/timeline/timeline_renderer.h"

#include <gtest/gtest.h>

namespace lightcone::panels::timeline {
namespace {

TEST(Folding, MembersLeaveTheirPreviousGroups)
{
    Folding folding;
    folding.group({NodeId(1), NodeId(2)});
    folding.group({NodeId(3), NodeId(4), NodeId(5)});
    folding.group({NodeId(2), NodeId(3)});
    const Folding::Groups expected{{NodeId(4), NodeId(5)}, {NodeId(2), NodeId(3)}};
    EXPECT_EQ(folding.groups(), expected);
    EXPECT_FALSE(folding.allowsAutomaticGroups());
}

TEST(Folding, DissolvingTheUsersGroupAllowsAutomaticGroupsAgain)
{
    Folding folding;
    folding.group({NodeId(1), NodeId(2)});
    EXPECT_FALSE(folding.ungroup(NodeId(2), nullptr));
    EXPECT_TRUE(folding.ungroup(NodeId(1), nullptr));
    EXPECT_TRUE(folding.allowsAutomaticGroups());
}

TEST(Folding, DissolvedAutomaticGroupsDoNotComeBack)
{
    RenderedTimeline rendered;
    rendered.foldedGroups = {{NodeId(1), NodeId(2)}, {NodeId(3), NodeId(4)}};
    Folding folding;
    EXPECT_EQ(folding.shownGroups(&rendered), rendered.foldedGroups);
    EXPECT_TRUE(folding.ungroup(NodeId(1), &rendered));
    EXPECT_EQ(folding.groups(), Folding::Groups{rendered.foldedGroups.back()});
    EXPECT_TRUE(folding.ungroup(NodeId(3), &rendered));
    EXPECT_FALSE(folding.allowsAutomaticGroups());
}

TEST(Folding, ANewRunKeepsOnlyTheChoiceForClients)
{
    Folding folding;
    folding.toggleClients();
    folding.unfoldAll();
    EXPECT_FALSE(folding.allowsAutomaticGroups());
    folding.hideTypes({"Heartbeat"});
    folding.reset();
    EXPECT_TRUE(folding.hiddenTypes().empty());
    EXPECT_TRUE(folding.allowsAutomaticGroups());
    EXPECT_EQ(folding.clients(), render::ClientLaneMode::Apart);
}

} // namespace
} // namespace lightcone::panels::timeline
