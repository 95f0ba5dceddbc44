#include "engine/analysis/history/jepsen/edn.h"
#include "engine/describe/text_source.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::analysis::history {
namespace {

using describe::TextSource;

using testing::HasSubstr;

std::string readAll(TextSource source)
{
    std::string text;
    while (true) {
        const auto more = source.read(text);
        if (!more) {
            return "error: " + more.error().message;
        }
        if (!*more) {
            return text;
        }
    }
}

std::string readAll(std::string_view bytes)
{
    return readAll(TextSource::of(bytes));
}

/// The same in UTF-16, of characters below U+10000 and pairs of surrogates.
std::string utf16(const std::u16string& text, bool big)
{
    std::string bytes;
    for (const char16_t unit : text) {
        const auto high = static_cast<char>(unit >> 8U);
        const auto low = static_cast<char>(unit & 0xFFU);
        bytes += big ? high : low;
        bytes += big ? low : high;
    }
    return bytes;
}

TEST(TextSource, LeavesOutAByteOrderMark)
{
    EXPECT_EQ(readAll("\xEF\xBB\xBF{:a 1}"), "{:a 1}");
    EXPECT_EQ(readAll("{:a 1}"), "{:a 1}");
    EXPECT_EQ(readAll(""), "");
    EXPECT_EQ(readAll("{"), "{");
}

TEST(TextSource, ConvertsUtf16WithAndWithoutAMark)
{
    const std::u16string text = u"{:a \"\u00E9\u20AC\U0001F600\"}\r\n";
    const std::string expected = "{:a \"\u00E9\u20AC\U0001F600\"}\r\n";
    for (const bool big : {false, true}) {
        EXPECT_EQ(readAll(utf16(text, big)), expected) << big;
        EXPECT_EQ(readAll(utf16(u"\uFEFF" + text, big)), expected) << big;
    }
}

TEST(TextSource, HalfACharacterIsReplaced)
{
    const std::string replacement = "\uFFFD";
    EXPECT_EQ(readAll(utf16(u"\uFEFFa\xD83D", false)), "a" + replacement);
    EXPECT_EQ(readAll(utf16(u"\uFEFF\xD83D\xD83D\xDE00!", false)), replacement + "\U0001F600!");
    EXPECT_EQ(readAll(utf16(u"\uFEFF\xDE00", true)), replacement);
    EXPECT_EQ(readAll(utf16(u"\uFEFFab", false) + "c"), "ab" + replacement);
}

TEST(TextSource, NamesUnsupportedEncodings)
{
    EXPECT_THAT(readAll(std::string("\x1F\x8B\x08\0", 4)), HasSubstr("compressed with gzip"));
    EXPECT_THAT(readAll("\x28\xB5\x2F\xFD..."), HasSubstr("compressed with zstd"));
    EXPECT_THAT(readAll(std::string("JEPSEN\0\0\0\1", 10)), HasSubstr("history.edn"));
    EXPECT_THAT(readAll(std::string("\xFF\xFE\0\0{\0\0\0", 8)), HasSubstr("UTF-32"));
    EXPECT_THAT(readAll(std::string(8, '\0')), HasSubstr("zero bytes"));
}

TEST(TextSource, ShowsTheNextBlockBeforeItIsRead)
{
    std::istringstream in("\xEF\xBB\xBF[1 2]");
    auto source = TextSource::of(in);
    EXPECT_EQ(*source.peek(), "[1 2]");
    EXPECT_EQ(*source.peek(), "[1 2]");
    EXPECT_EQ(readAll(std::move(source)), "[1 2]");
}

/// Values that cross the blocks of a source are the same as in a single text, with the same
/// positions.
TEST(TextSource, ValuesMayLieAcrossBlocks)
{
    std::string text = "[";
    for (std::size_t i = 0; text.size() < 5 * TextSource::blockSize; ++i) {
        text += i % 7 == 0 ? "; a comment " + std::string(i % 97, '-') + "\n" : "";
        text += "{:i " + std::to_string(i) + ", :text \"\u00E9" + std::string(i % 301, 'x')
            + "\\n\"} #_(not this) ";
        text += i == 1000 ? "\"" + std::string(3 * TextSource::blockSize, 'y') + "\"\n" : "\n";
    }
    text += "]";
    edn::Reader whole(text);
    edn::Reader byBlocks(TextSource::of(text));
    ASSERT_TRUE(whole.enterSequence());
    ASSERT_TRUE(byBlocks.enterSequence());
    std::size_t values = 0;
    while (true) {
        const auto expected = whole.next();
        const auto value = byBlocks.next();
        ASSERT_TRUE(expected && value) << values;
        ASSERT_EQ(expected->has_value(), value->has_value()) << values;
        if (!*value) {
            break;
        }
        ASSERT_EQ(edn::toText(**value), edn::toText(**expected));
        ASSERT_EQ((*value)->line, (*expected)->line);
        ASSERT_EQ((*value)->column, (*expected)->column);
        ++values;
    }
    EXPECT_GT(values, 2000U);
}

TEST(TextSource, AnErrorBehindTheFirstBlockHasItsPlace)
{
    std::string text;
    std::size_t lines = 0;
    for (; text.size() < 2 * TextSource::blockSize; ++lines) {
        text += "{:a 1}\n";
    }
    text += "{:a 1";
    edn::Reader reader(TextSource::of(text));
    ASSERT_TRUE(reader.enterSequence());
    for (std::size_t i = 0; i < lines; ++i) {
        ASSERT_TRUE(reader.next());
    }
    const auto error = reader.next();
    ASSERT_FALSE(error);
    EXPECT_EQ(error.error().line, lines + 1);
    EXPECT_EQ(error.error().column, 6U);
}

} // namespace
} // namespace lightcone::analysis::history
