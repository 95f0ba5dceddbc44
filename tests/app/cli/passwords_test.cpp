#include "engine/trace/formats/lightcone_file.h"
#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <string>

/// No output repeats a password. Each piece of these passwords has "Zq" in it. The addresses are
/// wrong in some other way, so nothing is connected to.
namespace lightcone::cli {

namespace {

using testing::HasSubstr;

class PasswordOutput : public CliTest
{
protected:
    void expectHidden(const std::string& words) const
    {
        const auto outcome = cli(words);
        EXPECT_NE(outcome.out + outcome.err, "") << words;
        EXPECT_THAT(outcome.out + outcome.err, testing::Not(HasSubstr("Zq"))) << words;
    }

    const std::string odd = "Zq,Zq Zq@Zq/Zq?Zq#Zq:Zq=Zq&Zq\"Zq\\Zq'\\''Zq\nZq\x01Zq%ZqéZq";
    const std::vector<std::string> secrets{"'postgresql://me:Zq@127.0.0.1:x/db?foo=1'",
                                           "'any+thing://me:" + odd + "@127.0.0.1:x'",
                                           "'host=127.0.0.1 port=x foo=1 password = " + odd + "'",
                                           "'postgres://127.0.0.1:x/db?foo=1&password=Zq'",
                                           "'redis://Zq@127.0.0.1:x'",
                                           "'redis://:Zq1@127.0.0.1:x,redis://:Zq2@127.0.0.1:x'",
                                           "'me:Zq" + std::string(100, 'a') + "@127.0.0.1:x'",
                                           "PGPASSWORD=Zq"};
};

TEST_F(PasswordOutput, OfEachVerb)
{
    for (const auto& verb : verbNames()) {
        expectHidden(verb + " " + secrets[0]);
        expectHidden(verb + (verb == "member" ? " add " : " ") + secrets[1] + " " + secrets[2]);
        expectHidden(verb + " --pasword=Zq");
    }
    expectComplaint("status " + secrets[0], "'postgresql://me:***@127.0.0.1:x/db?foo=1'");
    expectComplaint("status --pasword=Zq", "unrecognised option '--pasword'");
}

TEST_F(PasswordOutput, InEachPlace)
{
    const auto file = " " + at("election.scenario");
    for (const auto& place :
         std::vector<std::string>{"", "--url=", "--protocol-module ", "status ", "watch ",
                                  "watch --duration ", "run --seed ", "run" + file + " --set ",
                                  "show" + file + " --where ", "host --workload echo -- "}) {
        for (const auto& secret : secrets) {
            expectHidden(place + secret);
        }
    }
}

TEST_F(PasswordOutput, AProgramGetsItsPassword)
{
    put("node.sh",
        "printf %s \"$1\" >" + at("got")
            + "\nexec python3 " LIGHTCONE_SOURCE_DIR "/resources/nodes/echo.py\n");
    const auto outcome = cli("host --workload echo --nodes 1 --duration 50ms --json -- sh "
                             + at("node.sh") + " db://me:Zq@here " + secrets[1] + " " + secrets[2]);
    EXPECT_EQ(read("got"), "db://me:Zq@here");
    EXPECT_THAT(outcome.out + outcome.err, testing::Not(HasSubstr("Zq")));
    EXPECT_EQ(boost::json::parse(outcome.out).at("program"), "sh node.sh");
}

TEST_F(PasswordOutput, NoExportHasAProgramsArguments)
{
    put("echo.scenario",
        "cluster program workload=echo nodes=1 time=100ms settle=0s "
        "command=\"python3 " LIGHTCONE_SOURCE_DIR
        "/resources/nodes/echo.py postgresql://me:Zq1Zq@db/shop -p Zq2Zq\"\n");
    const auto expectClean = [&](const std::string& words) {
        const auto outcome = cli(words);
        EXPECT_EQ(outcome.status, 0) << words << outcome.err;
        EXPECT_THAT(outcome.out + outcome.err, testing::Not(testing::ContainsRegex("Zq.Zq")))
            << words;
    };
    expectClean("run --allow-program --json " + at("echo.scenario"));
    expectClean("run --allow-program --record " + at("new.lightcone") + " " + at("echo.scenario"));
    const auto opened = trace::formats::openLightcone(at("new.lightcone")).value();
    auto about = opened.trace->about();
    EXPECT_EQ(about.card.title, "python3 echo.py");
    about.card.title += " -p Zq2Zq"; // as earlier releases have stored the title
    const EventId last(opened.trace->size());
    ASSERT_TRUE(
        trace::formats::saveLightcone(at("old.lightcone"), *opened.trace->fork(last, about), last));
    for (const auto* file : {"new.lightcone", "old.lightcone"}) {
        for (const std::string format :
             {"chrome", "csv", "json", "mermaid", "shiviz", "svg", "svg --picture overview",
              "svg --request slowest", "html", "report"}) {
            expectClean("export " + at(file) + " --to " + format);
        }
    }
    expectClean("export " + at("new.lightcone") + " --to svg --picture slide");
}

TEST_F(PasswordOutput, OtherWordsStay)
{
    expectComplaint("status db://me:expected@here", "status: expected ");
    put("password=1.scenario", read("election.scenario"));
    EXPECT_EQ(cli("run " + at("password=1.scenario")).status, 0);
}

} // namespace

} // namespace lightcone::cli
