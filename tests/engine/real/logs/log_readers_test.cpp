#include "engine/real/logs/input/input.h"
#include "engine/real/logs/readers/follow_plan.h"
#include "tests/support/waiting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <unistd.h>

namespace lightcone::real::logs {
namespace {

using testing::HasSubstr;

class LogReaders : public testing::Test, public LineSink
{
public:
    LogReaders() { std::filesystem::create_directories(folder); }
    ~LogReaders() override { std::filesystem::remove_all(folder); }

    void append(const std::string& log, std::string_view more) override { lines[key(log)] += more; }
    void setState(const std::string& log, session::LiveNode::State state, std::string why) override
    {
        states[key(log)] = state;
        reasons[key(log)] = std::move(why);
    }
    void remark(const std::string& /*log*/, std::string sentence) override { remarks += sentence; }

protected:
    using State = session::LiveNode::State;

    static std::string key(const std::string& log) { return log.substr(log.rfind('/') + 1); }

    void follow(const std::string& list)
    {
        source = lineSourceOf(parseFollowPlan(list, folder).value());
    }
    void write(const std::string& file, const std::string& text,
               std::ios::openmode mode = std::ios::app) const
    {
        std::ofstream(folder / file, mode) << text;
    }
    void rename(const std::string& from, const std::string& to) const
    {
        std::filesystem::rename(folder / from, folder / to);
    }
    void readUntil(const std::string& text, const std::string& part)
    {
        test::comesTrue([&] { return !source->read(*this) || text.find(part) != text.npos; });
        ASSERT_THAT(text, HasSubstr(part));
    }
    void readToEnd()
    {
        ASSERT_TRUE(test::comesTrue([&] { return !source->read(*this); }));
    }

    std::filesystem::path folder = std::filesystem::temp_directory_path()
        / ("lightcone_readers_" + std::to_string(::getpid()));
    std::map<std::string, std::string> lines;
    std::map<std::string, State> states;
    std::map<std::string, std::string> reasons;
    std::string remarks;
    std::unique_ptr<LineSource> source;
};

TEST_F(LogReaders, WaitForALateFileAndForTheEndOfALine)
{
    follow("a.log");
    readUntil(reasons["a.log"], "waiting for the file");
    write("a.log", "one\nterm 1");
    readUntil(reasons["a.log"], "not complete");
    EXPECT_EQ(lines["a.log"], "one\n");
    write("a.log", "2\n");
    readUntil(lines["a.log"], "one\nterm 12\n");
    EXPECT_EQ(states["a.log"], State::Connected);
    EXPECT_EQ(reasons["a.log"], "");
}

TEST_F(LogReaders, ReadEachLineOfARotatedFolderOnce)
{
    write("a.log.1", "zero\n");
    write("a.log", "one\n");
    follow(".");
    readUntil(lines["a.log"], "one");
    rename("a.log.1", "a.log.2");
    rename("a.log", "a.log.1");
    write("a.log", "");
    source->read(*this);
    write("a.log.1", "two\n"); // the writer has not reopened its log yet
    write("a.log", "three\n");
    write("b.log", "one\n"); // another node that begins alike
    readUntil(lines["b.log"], "one");
    readUntil(lines["a.log"], "three");
    EXPECT_EQ(lines,
              (decltype(lines){
                  {"a.log", "one\ntwo\nthree\n"}, {"a.log.1", "zero\n"}, {"b.log", "one\n"}}));
    EXPECT_THAT(remarks, HasSubstr("a.log: the file was rotated after line 2."));
    std::filesystem::remove(folder / "b.log");
    readUntil(reasons["b.log"], "removed");
}

TEST_F(LogReaders, SeeATruncationAfterTheFileHasGrownAgain)
{
    write("a.log", "one\nhal");
    follow(".");
    readUntil(lines["a.log"], "one");
    std::filesystem::copy(folder / "a.log", folder / "a.log.1");
    write("a.log", std::string(7, '\0') + "a longer line\n", std::ios::trunc);
    write("b.log", "last\n");
    readUntil(lines["b.log"], "last");
    EXPECT_EQ(lines, (decltype(lines){{"a.log", "one\na longer line\n"}, {"b.log", "last\n"}}));
    EXPECT_THAT(remarks, HasSubstr("half a line is left out after line 1"));
    EXPECT_THAT(reasons["a.log"], HasSubstr("truncated after line 1"));
}

TEST_F(LogReaders, SkipACopyInAnotherFolderOrWithAnotherName)
{
    std::filesystem::create_directory(folder / "old");
    write("a.log", "one\n");
    write("b.log", "uno\n");
    follow(".");
    readUntil(lines["a.log"], "one");
    readUntil(lines["b.log"], "uno");
    write("old/a.log.1", "one\n");
    write("b.1.log", "uno\n");
    write("c.log", "last\n");
    readUntil(lines["c.log"], "last"); // so the copies were found before the truncation
    write("a.log", "two\n", std::ios::trunc);
    write("b.log", "due\n", std::ios::trunc);
    readUntil(lines["b.log"], "due");
    write("d.log", "last\n"); // It begins like c.log, so it waits longer than the copies.
    readUntil(lines["d.log"], "last");
    EXPECT_EQ(lines,
              (decltype(lines){{"a.log", "one\ntwo\n"},
                               {"b.log", "uno\ndue\n"},
                               {"c.log", "last\n"},
                               {"d.log", "last\n"}}));
    EXPECT_THAT(remarks, HasSubstr("truncated after line 1, so lines may be missing"));
}

TEST_F(LogReaders, ReportLinesThatGoToARotatedFile)
{
    write("a.log", "one\n");
    follow("a.log");
    readUntil(lines["a.log"], "one");
    rename("a.log", "old");
    write("a.log", "two\n");
    readUntil(lines["a.log"], "two");
    EXPECT_THAT(remarks, testing::Not(HasSubstr("missing")));
    write("old", "late\n");
    readUntil(reasons["a.log"], "lines are missing after line 1");
    EXPECT_EQ(lines["a.log"], "one\ntwo\n");
}

TEST_F(LogReaders, ReportAFileThatCameAndWentBetweenTwoLooks)
{
    write("a.log", "one\n");
    std::filesystem::last_write_time(folder / "a.log",
                                     std::filesystem::last_write_time(folder / "a.log")
                                         - std::chrono::seconds(1));
    follow("a.log");
    readUntil(lines["a.log"], "one");
    rename("a.log", "a.log.2");
    write("a.log.1", "two\n");
    write("a.log", "three\n");
    readUntil(lines["a.log"], "three");
    EXPECT_THAT(remarks, HasSubstr("more than once after line 1, so lines may be missing"));

    remarks.clear();
    rename("a.log.1", "a.log.2");
    rename("a.log", "a.log.1");
    write("a.log", "four\n");
    readUntil(lines["a.log"], "four");
    EXPECT_THAT(remarks, testing::EndsWith("the file was rotated after line 2."));
}

TEST_F(LogReaders, JoinASplitLineAcrossARotationButNotAcrossAGap)
{
    const std::string record = "2026-03-01T14:00:01Z stderr ";
    write("0.log", record + "P term 1\n");
    follow("0.log");
    readUntil(reasons["0.log"], "not complete");
    rename("0.log", "0.log.20260301-140001");
    write("0.log", record + "F 3\n" + record + "P term 2\n");
    readUntil(lines["0.log"], "term 13");
    write("0.log", record + "F other\n", std::ios::trunc);
    readUntil(lines["0.log"], "other");
    EXPECT_EQ(lines["0.log"], "\n" + record + "F term 13\n\n" + record + "F other\n");
    EXPECT_THAT(remarks, HasSubstr("half a line is left out after line 3"));
}

TEST_F(LogReaders, LeaveOutASplitLineWithoutEnd)
{
    const std::string record = "2026-03-01T14:00:01Z stdout ";
    const auto piece = record + "P " + std::string(600'000, 'x') + "\n";
    write("0.log", piece + piece + piece + record + "F x\n" + record + "F next\n");
    follow("0.log");
    readUntil(lines["0.log"], "next");
    EXPECT_EQ(lines["0.log"], "\n\n\n\n" + record + "F next\n");
    EXPECT_THAT(remarks, HasSubstr("over 1 MiB"));
}

TEST_F(LogReaders, GoOnInALongerCopy)
{
    write("a.log", "one\n");
    follow("a.log");
    readUntil(lines["a.log"], "one");
    write("copy", "one\ntwo\n");
    rename("copy", "a.log");
    readUntil(lines["a.log"], "two");
    EXPECT_EQ(lines["a.log"], "one\ntwo\n");
    EXPECT_EQ(remarks, "");
}

TEST_F(LogReaders, LeaveOutTheFarPastEndlessLinesAndBinaryFiles)
{
    write("a.log",
          "old\n" + std::string(7 << 20, 'x') + "\none\n" + std::string(2 << 20, 'y') + "\ntwo\n");
    write("b.log", std::string(100, '\x01') + "\n");
    follow("a.log\nb.log");
    readUntil(lines["a.log"], "two");
    EXPECT_EQ(lines, (decltype(lines){{"a.log", "one\ntwo\n"}}));
    EXPECT_THAT(remarks, testing::AllOf(HasSubstr("8 MiB"), HasSubstr("over 1 MiB")));
    EXPECT_EQ(states["b.log"], State::Refused);
}

TEST_F(LogReaders, StartAFailedCommandAgainWithoutRepeatingLines)
{
    write("a", "one\nterm 1");
    write("c", "one\n");
    write("host", "test -e up && exec cat $1\ncat $1\necho no route >&2\nexit 255\n");
    follow("cut = sh host a\nlate = sh host b\ngap = sh host c");
    for (const auto* node : {"cut", "late", "gap"}) {
        readUntil(reasons[node], "status 255 and is started again (no route)");
    }
    write("a", "2\none\n");
    write("b", "no line end");
    write("c", "nine\n", std::ios::trunc);
    write("up", "");
    readToEnd();
    EXPECT_EQ(lines,
              (decltype(lines){{"cut", "one\nterm 12\none\n"},
                               {"late", "no line end\n"},
                               {"gap", "one\nnine\n"}}));
    EXPECT_EQ(states["late"], State::Ended);
    EXPECT_THAT(remarks, HasSubstr("gap: lines may be missing after line 1"));
    EXPECT_THAT(remarks, testing::Not(HasSubstr("cut: lines may be missing")));
}

TEST_F(LogReaders, FollowAContainerThroughItsRestart)
{
    write("current", "starting\nterm 1\n");
    write("kubectl", "cat current\n");
    follow("n0 = sh kubectl logs -f raft-0");
    readUntil(reasons["n0"], "ended after line 2, and the command is started again");
    EXPECT_THAT(remarks, testing::Not(HasSubstr("missing")));
    write("current", "starting\nterm 3\n", std::ios::trunc);
    readUntil(lines["n0"], "term 3");
    EXPECT_EQ(lines["n0"], "starting\nterm 1\nstarting\nterm 3\n");
    EXPECT_THAT(remarks, HasSubstr("n0: lines may be missing after line 2"));
}

TEST_F(LogReaders, DoNotRetryARefusedLogin)
{
    write("ssh",
          "echo try >> tries\necho 'me@a: Permission denied (publickey,password).' >&2\n"
          "echo 'Connection closed by UNKNOWN port 65535' >&2\nexit 255\n");
    follow("n1 = sh ssh a kubectl logs -f raft-0");
    readToEnd();
    EXPECT_EQ(std::filesystem::file_size(folder / "tries"), 4U);
    EXPECT_EQ(states["n1"], State::Refused);
    EXPECT_THAT(reasons["n1"], HasSubstr("not tried again (me@a: Permission denied"));
}

TEST_F(LogReaders, DoNotRetryALoginWhoseRefusalIsInTheOutput)
{
    write("ssh", "echo try >> tries\necho 'me@a: Permission denied (publickey).' >&2\nexit 255\n");
    follow("n1 = sh -c 'sh ssh a docker logs -f raft 2>&1'");
    readToEnd();
    EXPECT_EQ(std::filesystem::file_size(folder / "tries"), 4U);
    EXPECT_EQ(states["n1"], State::Refused);
}

TEST_F(LogReaders, EndTheirCommands)
{
    follow("n1=sh -c 'echo $$; exec sleep 600'");
    readUntil(lines["n1"], "\n");
    const std::filesystem::path entry = "/proc/" + std::to_string(std::stoi(lines["n1"]));
    EXPECT_TRUE(std::filesystem::exists(entry));
    source.reset();
    EXPECT_FALSE(std::filesystem::exists(entry));
}

TEST(ListOfLogs, HasPathsCommandsAndAMapping)
{
    const auto plan =
        parseFollowPlan("# all\r\n./a=b\r\n\n/x y\nm.mapping\n n1 = cat 'a b' c=d", "/in").value();
    EXPECT_THAT(plan.paths, testing::ElementsAre("/in/./a=b", "/x y"));
    EXPECT_EQ(plan.mapping, "/in/m.mapping");
    EXPECT_EQ(plan.commands.at(0).node, "n1");
    EXPECT_THAT(plan.commands.at(0).program.arguments, testing::ElementsAre("a b", "c=d"));
    for (const auto* second : {"n1=cat", "n2=", "n2=cat 'a", "n2=./missing"}) {
        EXPECT_EQ(parseFollowPlan(std::string("n1=cat\n") + second, "/in").error().line, 2U)
            << second;
    }
    EXPECT_FALSE(parseFollowPlan("# nothing", "/in"));
}

TEST_F(LogReaders, JoinALineThatEarlierRotationsHaveSplit)
{
    const std::string record = "2026-03-01T14:00:01Z stderr ";
    write("0.log.20260301-140001", record + "P caf\xc3\n");
    write("0.log.20260301-140002", record + "P \xa9 1\n");
    write("0.log", record + "F 3\n");
    write("a.log.3", record + "P before a gap\n");
    write("a.log.1", record + "P term 2\n");
    write("a.log", record + "F 4\n");
    follow(".");
    readUntil(lines["0.log"], "F café 13\n");
    readUntil(lines["a.log"], "F term 24\n");
    const auto imported = readInputs({folder.string()}).value();
    for (const auto& input : imported) {
        EXPECT_EQ(input.text, lines[key(input.name)]);
        EXPECT_EQ(input.remarks.size(), key(input.name) == "a.log.3" ? 1U : 0U) << input.name;
    }
}

} // namespace
} // namespace lightcone::real::logs
