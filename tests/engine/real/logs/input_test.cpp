#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/session/runner/recording.h"
#include "engine/trace/formats/format.h"
#include "tests/engine/real/logs/text_run.h"

#include <filesystem>
#include <fstream>
#include <sstream>
#include <zlib.h>

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;
using namespace std::string_literals;
using testing::ElementsAre;
using testing::HasSubstr;

std::string packedByGzip(std::string text)
{
    z_stream stream{};
    deflateInit2(&stream, 6, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
    std::string packed(deflateBound(&stream, text.size()), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(text.data());
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_out = static_cast<uInt>(packed.size());
    deflate(&stream, Z_FINISH);
    packed.resize(stream.total_out);
    deflateEnd(&stream);
    return packed;
}

std::string inUtf16(std::u16string_view text, bool little)
{
    std::string bytes;
    for (const auto unit : text) {
        bytes += static_cast<char>(little ? unit & 0xff : unit >> 8);
        bytes += static_cast<char>(little ? unit >> 8 : unit & 0xff);
    }
    return bytes;
}

std::string cleanedText(const std::string& bytes)
{
    return makeInput("a.log", bytes).value().text;
}

TEST(ImportInput, EveryEncodingGivesTheSameText)
{
    const std::string text = "one → 😀\nsecond line\n";
    EXPECT_EQ(cleanedText(text), text);
    EXPECT_EQ(cleanedText("\xef\xbb\xbfone → 😀\r\nsecond line\r\n"), text);
    EXPECT_EQ(cleanedText("one → 😀\rsecond line\r"), text);
    for (const bool little : {true, false}) {
        EXPECT_EQ(cleanedText(inUtf16(u"\ufeffone → 😀\r\nsecond line\r\n", little)), text);
        EXPECT_EQ(cleanedText(inUtf16(u"one → 😀\nsecond line\n", little)), text);
    }
    EXPECT_EQ(cleanedText("caf\xe9 5\xb5s\n"), "café 5µs\n");
    EXPECT_EQ(cleanedText("before\n"s + std::string(3000, '\0') + "after\n"), "before\nafter\n");
}

TEST(ImportInput, ColourCodesGoAndLinesKeepTheirNumbers)
{
    EXPECT_EQ(cleanedText("\x1b[1;31mred\x1b[0m \x1b(B\x1b[mplain\x1b]0;title\a!\n"),
              "red plain!\n");
    EXPECT_EQ(cleanedText("a\x1b[\nb\x1b]open\nc\x1b"), "a\nb\nc");
}

TEST(ImportInput, GzipIsUnpackedAsFarAsItGoes)
{
    EXPECT_EQ(cleanedText(packedByGzip("one\r\n") + packedByGzip("two\n")), "one\ntwo\n");
    std::string text;
    for (int i = 0; i < 5000; ++i) {
        text += fmt::format("line {}\n", i * 7919);
    }
    const auto packed = packedByGzip(text);
    const auto cut = makeInput("a.log.gz", packed.substr(0, packed.size() / 2)).value();
    EXPECT_GT(cut.text.size(), text.size() / 3);
    EXPECT_TRUE(text.starts_with(cut.text));
    EXPECT_THAT(runsOfText({cut}).front().report.remarks, testing::Contains(HasSubstr("is cut")));
    EXPECT_THAT(makeInput("a.gz", packed, 10'000 + packed.size()).error().text(),
                HasSubstr("at most 1 GiB"));
    EXPECT_THAT(makeInput("a.gz", "\x1f\x8b nonsense").error().text(), HasSubstr("damaged"));
}

TEST(ImportInput, WhatCannotBeReadIsNamed)
{
    const auto refusal = [](const std::string& bytes) {
        const auto inputs = logFiles({"file", bytes});
        EXPECT_EQ(recognise(inputs).status, DetectedFormat::Status::Unreadable);
        return importRuns(inputs).error().text();
    };
    EXPECT_EQ(
        refusal("PK\3\4 and more"),
        "file: expected a log, a history or a trace, but this is a zip archive: unpack it first");
    EXPECT_THAT(refusal("LPKSHHRH...."), HasSubstr("journalctl --file"));
    EXPECT_THAT(refusal("\1\2\3\4\5\6"), HasSubstr("a binary file"));
    EXPECT_THAT(refusal(" \n"), HasSubstr("an empty file"));
    EXPECT_THAT(refusal(R"({"#meta": {}, "vars": ["x"], "states": [{"x": 1}]})"),
                HasSubstr("(ITF)"));
    EXPECT_THAT(refusal("@!@!@STARTMSG 2262:0 @!@!@\nTLC2 Version 2\n"), HasSubstr("TLC"));
    EXPECT_THAT(refusal("[\n  {\"a\": 1}\n]\n"), HasSubstr("a JSON document"));
    EXPECT_THAT(refusal("<?xml version=\"1.0\"?>\n<a/>\n"), HasSubstr("XML"));
}

TEST(ImportInput, AnExportThatCannotBeOpenedNamesThoseThatCan)
{
    const auto advice = HasSubstr("export its trace (.lightcone) or its events as JSON");
    const auto scenario = scenario::parser::parseScenario("cluster raft\nrun 500ms\n").value();
    const auto run = session::recordScenario(preparePlan(scenario).value()).value();
    for (const auto& format : trace::formats::formats()) {
        SCOPED_TRACE(format.name);
        std::ostringstream out;
        ASSERT_TRUE(format.write({run.trace.get()}, out));
        const auto imported = importRuns(logFiles({"file", out.str()}));
        if (format.name == "json" || format.name == "shiviz") {
            EXPECT_THAT(imported.value().front().report.remarks,
                        testing::Not(testing::Contains(advice)));
        } else if (format.name == "csv") {
            EXPECT_THAT(imported.value().front().report.remarks, testing::Contains(advice));
        } else {
            ASSERT_FALSE(imported);
            EXPECT_THAT(imported.error().text(), advice);
            EXPECT_THAT(imported.error().text(), testing::Not(HasSubstr("this is a trace")));
        }
    }
    for (const auto* bytes :
         {"%%{init: {}}%%\nsequenceDiagram\n    participant p0 as c1\n", "<svg width=\"1\"/>\n",
          "<?xml version=\"1.0\"?>\n<svg/>\n", "<!DOCTYPE html>\n<html lang=\"en\">\n",
          "\x89PNG\r\n\x1a\n", "%PDF-1.4\n"}) {
        EXPECT_THAT(importRuns(logFiles({"file", bytes})).error().text(), advice) << bytes;
    }
}

TEST(ImportInput, AFolderGivesItsFilesInOrderWithinLimits)
{
    namespace fs = std::filesystem;
    const auto folder = fs::temp_directory_path() / "lightcone_import_folder";
    fs::remove_all(folder);
    fs::create_directories(folder / "b");
    EXPECT_THAT(readInputs({folder}).error().text(), HasSubstr("the folder is empty"));
    for (const auto* name : {"b/x.log", "a.log", ".hidden"}) {
        std::ofstream(folder / name) << std::string(10'000, 'a') << "\n";
    }
    fs::create_directory_symlink(folder, folder / "latest");
    const auto inputs = readInputs({folder}).value();
    ASSERT_EQ(inputs.size(), 2U);
    EXPECT_EQ(inputs[0].fileName(), "a.log");
    EXPECT_EQ(inputs[1].text.size(), 10'001U);
    EXPECT_EQ(readInputs({folder}, {.cancelled = [] { return true; }}).error().message,
              "cancelled");
    EXPECT_THAT(readInputs({folder / "none"}).error().text(), HasSubstr("cannot be read"));
    fs::resize_file(folder / "a.log", limits::bytes + 1);
    EXPECT_THAT(readInputs({folder}).error().text(), HasSubstr("at most 1 GiB"));
    fs::create_directories(folder / "1/2/3/4/5/6/7/8");
    EXPECT_THAT(readInputs({folder}).error().text(), HasSubstr("at most 8 levels deep"));
    fs::remove_all(folder);
}

std::string withoutPrefix(const std::string& text)
{
    TextLine line;
    LineIterator(text).next(line);
    return fmt::format("{}|{}|{}", line.source, line.stamp ? "time" : "", line.text);
}

TEST(ImportLines, PrefixesOfToolsAreTakenOff)
{
    EXPECT_EQ(withoutPrefix("Apr 29 10:17:50 alpha raft[1224]: hello"), "alpha|time|hello");
    EXPECT_EQ(withoutPrefix("Apr  9 10:17:50.123456 alpha raft[1]: hello"), "alpha|time|hello");
    EXPECT_EQ(withoutPrefix("2026-04-29T10:17:50+0200 alpha raft[1]: hello"), "alpha|time|hello");
    EXPECT_EQ(withoutPrefix("raft-1  | hello | you"), "raft-1||hello | you");
    EXPECT_EQ(withoutPrefix("raft_1 | 2026-03-01T14:05:09.250000000Z hello"), "raft_1|time|hello");
    EXPECT_EQ(withoutPrefix("2pc-1  | hello"), "2pc-1||hello");
    EXPECT_EQ(withoutPrefix("Raft_2    | hello"), "Raft_2||hello");
    EXPECT_EQ(withoutPrefix("[pod/raft-0/main] hello"), "raft-0||hello");
    EXPECT_EQ(withoutPrefix("2026-03-01T14:05:09.25Z stderr F hello"), "|time|hello");
    for (const std::string own :
         {"info | hello", "INFO   | hello", "2026-03-01  | hello", "12.5ms  | hello",
          "3f2a91 | hello", "12:00:01 | hello", "2026-03-01T14:05:09.25Z hello",
          "2026/03/01 14:05:09 node log[3]: x", "Apr 29 10:17:50 n1 says: hi"}) {
        EXPECT_EQ(withoutPrefix(own), "||" + own);
    }
}

TEST(ImportStamp, ReadsTheUsualForms)
{
    const auto march = std::chrono::sys_days(2026y / 3 / 1).time_since_epoch() + 14h + 5min + 9s;
    for (const auto* text :
         {"2026-03-01T14:05:09Z", "2026-03-01T15:35:09+01:30", "2026/03/01 14:05:09",
          "2026-03-01 09:05:09 -0500", "3/1/2026 02:05:09 PM", "01.03.2026 14:05:09",
          "01/Mar/2026:14:05:09 +0000", "Mar 1, 2026 2:05:09 PM", "1772373909", "1772373909000",
          "1772373909000000000"}) {
        EXPECT_EQ(parseTimestamp(text).value_or(Timestamp{}).time, march) << text;
    }
    EXPECT_EQ(parseTimestamp("1772373909.123456789")->time, march + 123'456'789ns);
    EXPECT_EQ(parseTimestamp("2026-03-01 14:05:09,25")->resolution, 10ms);
    EXPECT_EQ(parseTimestamp("12:00:01 AM")->time, 1s);
    EXPECT_EQ(parseTimestamp("Jan  2 00:00:01")->time, 24h + 1s);
    EXPECT_EQ(parseTimestamp("0102 00:00:01.5")->since, Timestamp::Origin::NewYear);
    EXPECT_EQ(parseTimestamp("005010", 100us)->time, 501ms);
    EXPECT_EQ(parseTimestamp("12.5ms")->time, 12'500us);
    for (const auto* text : {"", "soon", "2026-02-30 10:00:00", "25:00:00", "9999-01-01 00:00:00",
                             "99999999999999999999", "10:00:00 and more"}) {
        EXPECT_FALSE(parseTimestamp(text)) << text;
    }
}

TEST(ImportPattern, ASearchThatExplodesIsGivenUp)
{
    auto pattern = Pattern::compile("^(a|aa)+$").value();
    EXPECT_FALSE(pattern.search(std::string(200, 'a') + "b"));
    EXPECT_EQ(pattern.abortedSearches(), 1U);
    EXPECT_TRUE(pattern.search("aaa"));
    EXPECT_FALSE(Pattern::compile("(*NO_JIT)a"));
    EXPECT_EQ(Pattern::compile("ab(c").error().column, 5U);
    const std::string odd = R"(a.b*(c)[d]{2}\|$^+?)";
    auto escaped = Pattern::compile("^" + Pattern::escape(odd) + "$").value();
    EXPECT_TRUE(escaped.search(odd));
}

TEST(ImportJsonLine, GivesEachValueAsItIsWritten)
{
    Texts seen;
    const auto see = [&](std::string_view path, std::string_view written) {
        std::string room;
        seen.push_back(fmt::format("{}={}", path, unquoteJson(written, room)));
    };
    EXPECT_TRUE(visitJsonObject(R"({"ts": 1.000000001, "a": {"b": [true, "x\"\u00e9"]}} )", see));
    EXPECT_THAT(seen,
                ElementsAre("ts=1.000000001", "a.b.0=true", "a.b.1=x\"é",
                            testing::StartsWith("a.b=["), testing::StartsWith("a={")));
    for (const auto& text : {R"({"a": 1)"s, R"({"a": "\)"s, R"({"a": 1} x)"s, "[1]"s,
                             R"({"a":)" + std::string(100'000, '[')}) {
        EXPECT_FALSE(visitJsonObject(text, see));
    }
}

} // namespace
} // namespace lightcone::real::logs
