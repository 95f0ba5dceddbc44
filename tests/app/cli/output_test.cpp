#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <string>

/// What the verbs write to files and to terminals.
namespace lightcone::cli {

namespace {

using testing::HasSubstr;

TEST_F(CliTest, NoNameOfAnInputIsWrittenOver)
{
    const auto scenario = read("election.scenario");
    std::filesystem::create_symlink("election.scenario", folder / "soft");
    std::filesystem::create_hard_link(folder / "election.scenario", folder / "hard");
    std::filesystem::create_directory_symlink(".", folder / "here");
    const auto input = at("election.scenario");
    for (const auto& command : {"export " + input + " --to csv -o ", "run " + input + " --record ",
                                "find " + input + " --broken --steps 100 -o "}) {
        for (const auto& output : {input, at("soft"), at("hard"), at("here/./election.scenario"),
                                   "/proc/self/fd/7 7>>" + input}) {
            expectComplaint(command + output, "expected another file");
        }
    }
    const auto appends = LIGHTCONE_CLI_PATH " show " + input + " >>" + input + " 2>" + at("err");
    EXPECT_NE(std::system(appends.c_str()), 0);
    EXPECT_THAT(read("err"), HasSubstr("is also the standard output"));
    EXPECT_EQ(read("election.scenario"), scenario);
    put("1.flight", "earlier");
    put("2.flight", "later");
    expectComplaint("export " + at("2.flight") + " --to csv -o " + at("1.flight"), "is the input");
}

TEST_F(CliTest, NoFileOfAClusterIsWrittenOver)
{
    put("cluster.toml",
        "token_file = \"token\"\n[tls]\nauthority = \"a.pem\"\ncertificate = \"c.pem\"\nkey = "
        "\"k.pem\"\n");
    for (const auto* name : {"token", "a.pem", "c.pem", "k.pem", "given"}) {
        put(name, "secret");
    }
    const auto cluster = at("cluster.toml") + " --key " + at("given");
    for (const auto* name : {"cluster.toml", "token", "a.pem", "c.pem", "k.pem", "given"}) {
        expectComplaint("snapshot " + cluster + " " + at(name), "is the input");
        expectComplaint("load " + cluster + " --history " + at(name), "is the input");
    }
}

TEST_F(CliTest, OutputGoesThroughADescriptor)
{
    const auto command = "export " + at("election.scenario") + " --to csv";
    const auto table = cli(command).out;
    EXPECT_THAT(table, HasSubstr("payload\r\n"));
    put("log", "before\n");
    EXPECT_EQ(cli(command + " -o /proc/self/fd/7 7>>" + at("log")).status, 0);
    EXPECT_EQ(read("log"), "before\n" + table);
    EXPECT_EQ(cli(command + " -o /proc/self/fd/1 | cat").out, table);
}

TEST_F(CliTest, NoVerbPrintsControlCharactersOfItsInput)
{
    const std::string marks = "\x1B[31m\a\x7F\xC2\x9B";
    const std::string spelled = "\\x1b[31m\\x07\\x7f\xC2\x9B";
    put("marks.scenario",
        "# Title \xC2\x9B\ncluster raft nodes=3 seed=7\nsay \"Look " + spelled
            + "\"\nuntil count(role == leader) == 1 within 2s\nrequest put \"k" + spelled
            + "\" 1\nuntil replied within 2s\nrun 100ms\n");
    put("wrong.scenario", "cluster \"" + spelled + "\"\n");
    put("marks.edn", "0 :invoke :read nil\n0 :ok :read \"" + marks + "\"\n");
    const auto file = " " + at("marks.scenario");
    const auto last =
        boost::json::parse(cli("run --json" + file).out).at(0).at("events").as_int64();
    for (const auto& command :
         {"run" + file, "show" + file, "lesson" + file, "operations" + file, "show --json" + file,
          "state --at " + std::to_string(last) + file, "run " + at("wrong.scenario"),
          "check " + at("marks.edn"), "show '" + marks + "'", "'" + marks + "'"}) {
        const auto outcome = cli(command);
        const auto all = outcome.out + outcome.err;
        EXPECT_EQ(all.find_first_of("\x1B\a\x7F"), std::string::npos) << command;
        EXPECT_EQ(all.find("\xC2\x9B"), std::string::npos) << command;
        EXPECT_THAT(all, HasSubstr("\\u009b")) << command;
    }
    EXPECT_EQ(boost::json::parse(cli("run --json" + file).out).at(0).at("title").as_string(),
              "Title \xC2\x9B");
    expectComplaint("show 'two\nlines'", "two\\nlines");
}

} // namespace

} // namespace lightcone::cli
