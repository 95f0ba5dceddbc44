#include "engine/session/library/library.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace lightcone::session {

namespace {

class LibraryTest : public testing::Test
{
public:
    LibraryTest(const LibraryTest&) = delete;
    LibraryTest& operator=(const LibraryTest&) = delete;
    ~LibraryTest() override { std::filesystem::remove_all(folder); }

protected:
    LibraryTest()
        : folder(std::filesystem::temp_directory_path()
                 / ("lightcone_library_"
                    + std::to_string(::testing::UnitTest::GetInstance()->random_seed())
                    + ::testing::UnitTest::GetInstance()->current_test_info()->name()))
    {
        std::filesystem::create_directories(folder);
    }
    void put(const std::string& name, const std::string& text) const
    {
        std::filesystem::create_directories((folder / name).parent_path());
        std::ofstream(folder / name) << text;
    }

    std::filesystem::path folder;
};

TEST_F(LibraryTest, TakesTitleAndSummaryFromTheOpeningComment)
{
    put("raft/b.scenario", "# Who leads?\n# Five wait.\n#   One asks.\ncluster raft\n# not this\n");
    put("raft/a.scenario", "cluster raft\n");
    put("paxos/c.scenario", "# Only a title\r\n\n# not this\ncluster paxos\n");
    put("raft/notes.txt", "# no scenario");
    const auto entries = loadLibrary(folder);
    ASSERT_EQ(entries.size(), 3);
    EXPECT_EQ(entries[0].protocol, "paxos");
    EXPECT_EQ(entries[0].title, "Only a title");
    EXPECT_EQ(entries[0].summary, "");
    EXPECT_EQ(entries[1].title, "a");
    EXPECT_EQ(entries[2].title, "Who leads?");
    EXPECT_EQ(entries[2].summary, "Five wait. One asks.");
}

TEST_F(LibraryTest, ListsMistakesFromTheText)
{
    put("raft/a.scenario",
        "# Votes\n# Try --set mistake=forgetsVote.\ncluster raft nodes=3\n  mistake=inThisRun\n\n"
        "say \"With mistake=forgetsVote or\n  mistake=countsUnwritten it fails. (mistake=) Not "
        "with mistake=none.\"\n");
    put("raft/b.scenario", "cluster raft mistake=inThisRun\nrun 1s\n");
    const auto entries = loadLibrary(folder);
    ASSERT_EQ(entries.size(), 2);
    EXPECT_EQ(entries[0].injectedBugs,
              (std::vector<std::string>{"forgetsVote", "countsUnwritten"}));
    EXPECT_TRUE(entries[1].injectedBugs.empty());
}

TEST_F(LibraryTest, FollowsTheOrderOfTheCourses)
{
    put("courses.txt",
        "# In learning order.\n\nraft  One log. \n  votes 3\n  crash 12\n  gone 1\n  typo\npaxos\n "
        " votes "
        "2\n");
    for (const auto* name : {"paxos/votes", "raft/crash", "raft/votes", "raft/mine", "raft/typo",
                             "beacon/light", "paxos/crash"}) {
        put(std::string(name) + ".scenario", "# A lesson\n");
    }
    std::vector<std::string> names;
    std::vector<int> minutes;
    for (const auto& entry : loadLibrary(folder)) {
        names.push_back(entry.protocol + "/" + entry.file.stem().string());
        minutes.push_back(entry.minutes);
    }
    EXPECT_EQ(names,
              (std::vector<std::string>{"raft/votes", "raft/crash", "raft/mine", "raft/typo",
                                        "paxos/votes", "paxos/crash", "beacon/light"}));
    EXPECT_EQ(loadLibrary(folder).front().pathSummary, "One log.");
    EXPECT_EQ(loadLibrary(folder).back().pathSummary, "");
    EXPECT_EQ(minutes, (std::vector<int>{3, 12, 0, 0, 2, 0, 0}));
}

TEST_F(LibraryTest, APathListsLessonsOfOtherFolders)
{
    put("courses.txt",
        "raft  One log\n  votes 3\ntales  What went wrong\n  title: True tales \n"
        "  raft/votes 5 core\n  outage 2 core\n  raft/votes 1\n  raft/gone 1\n  ../votes 1\n"
        "best  Only borrowed\n  tales/outage 1\n");
    put("raft/votes.scenario", "cluster raft\n");
    put("tales/outage.scenario", "# An outage\ncluster paxos nodes=3\n");
    put("tales/extra.scenario", "# Not listed\n");
    std::vector<std::string> rows;
    for (const auto& path : learningPaths(folder)) {
        auto row = path.id + "|" + path.title + "|" + path.summary;
        for (const auto& lesson : path.lessons) {
            row += " " + lesson.protocol + ":" + lesson.file.stem().string()
                + std::to_string(lesson.minutes) + (lesson.core ? "!" : "");
        }
        rows.push_back(row);
    }
    EXPECT_EQ(rows,
              (std::vector<std::string>{
                  "raft||One log raft:votes3",
                  "tales|True tales|What went wrong raft:votes5! paxos:outage2! tales:extra0",
                  "best||Only borrowed paxos:outage1"}));
    const auto entries = loadLibrary(folder);
    ASSERT_EQ(entries.size(), 3) << "each file once";
    EXPECT_EQ(entries[0].minutes, 3) << "as in its own path";
    EXPECT_EQ(entries[1].folder, "tales");
}

TEST_F(LibraryTest, MissingFolderIsEmpty)
{
    EXPECT_TRUE(loadLibrary(folder / "nowhere").empty());
}

} // namespace

} // namespace lightcone::session
