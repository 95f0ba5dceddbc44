#include "engine/scenario/pacing/announcements.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::scenario::pacing {
namespace {

TEST(Announcements, AreSplitIntoSentencesAndOtherTextStaysWhole)
{
    const auto text = leaderAnnouncement("n3", true, "term", 2)
        + leaderAnnouncement("n1", false, "view", 0) + roleAnnouncement("p1", "prepared")
        + "n2 is leader now, with term 3. n3 crashes. n1 is elected. So.";
    EXPECT_THAT(splitAnnouncements(text),
                testing::ElementsAre("n3 is elected.", "It leads in term 2.", "n1 takes over.",
                                     "p1 is prepared now.", "n2 is leader now, with term 3.",
                                     "n3 crashes. n1 is elected. So."));
    for (const auto* other : {"", ". ", "n1 is . So.", "n1 is the leader now. It waits."}) {
        EXPECT_THAT(splitAnnouncements(other), testing::ElementsAre(other));
    }
}

} // namespace
} // namespace lightcone::scenario::pacing
