#include "tests/tidy/retired_words.h"

#include "engine/core/ascii.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

namespace lightcone::tidy {
namespace {

struct RetiredWord
{
    std::string_view word;
    std::string_view replacement;
};

/// Words that also have a standard meaning, such as "place", "way" and "look", are left to review.
constexpr RetiredWord retiredWords[] = {
    {"breach", "violation"},
    {"comeback", "rejoin"},
    {"errand", "job"},
    {"fate", "outcome"},
    {"flaw", "diagnostic"},
    {"ink", "color"},
    {"judge", "checker"},
    {"judgement", "result"},
    {"judging", "checking"},
    {"least", "min"},
    {"leg", "segment"},
    {"lit", "highlighted"},
    {"mend", "repair"},
    {"mishap", "disruption"},
    {"most", "max"},
    {"obstacle", "root cause"},
    {"passage", "segment"},
    {"patience", "timeout"},
    {"reel", "frame store"},
    {"remedies", "mitigations"},
    {"remedy", "mitigation"},
    {"said", "text"},
    {"sheet", "board context"},
    {"standing", "status"},
    {"strand", "sequence diagram"},
    {"stretch", "interval"},
    {"told", "reported"},
    {"unjudged", "unchecked"},
    {"vault", "arena"},
    {"wording", "formatter"},
};

/// Splits an identifier into its words, in lower case: `m_maxBytes` has "m", "max" and "bytes".
std::vector<std::string> wordsOfIdentifier(std::string_view identifier)
{
    std::vector<std::string> words(1);
    for (const char letter : identifier) {
        if (letter == '_' || (letter != ascii::toLower(letter) && !words.back().empty())) {
            words.emplace_back();
        }
        if (letter != '_') {
            words.back() += ascii::toLower(letter);
        }
    }
    return words;
}

bool isFormOf(std::string_view word, std::string_view stem)
{
    constexpr std::array<std::string_view, 5> endings{"", "s", "es", "d", "ed"};
    return word.starts_with(stem) && std::ranges::count(endings, word.substr(stem.size())) != 0;
}

std::optional<RetiredWord> retiredWordIn(std::string_view identifier)
{
    const auto words = wordsOfIdentifier(identifier);
    for (std::size_t i = 0; i < words.size(); ++i) {
        // "at most", "at least" and "style sheet" are standard.
        if (i > 0 && (words[i - 1] == "at" || words[i - 1] == "style")) {
            continue;
        }
        for (const auto& retired : retiredWords) {
            if (isFormOf(words[i], retired.word)) {
                return retired;
            }
        }
    }
    return std::nullopt;
}

/// Calls `visit(identifier, column)` for each identifier of a line of code.
template <class Visit>
void forEachIdentifier(std::string_view line, Visit visit)
{
    for (std::size_t begin = 0; begin < line.size(); ++begin) {
        auto end = begin;
        while (end < line.size() && (ascii::isAlnum(line[end]) || line[end] == '_')) {
            ++end;
        }
        if (end > begin) {
            visit(line.substr(begin, end - begin), begin);
            begin = end;
        }
    }
}

std::string parentFolderOf(const Source& source)
{
    return source.path.substr(0, source.path.rfind('/'));
}

bool isInstalledHeader(const Source& source)
{
    constexpr std::array<std::string_view, 5> folders{
        "engine/core", "engine/describe", "engine/language", "engine/kv", "engine/node"};
    return source.path.ends_with(".h") && std::ranges::count(folders, parentFolderOf(source)) != 0;
}

} // namespace

void addStableNames(const Source& source, StableNames& stable)
{
    const bool isInstalled = isInstalledHeader(source);
    std::ptrdiff_t openParentheses = 0;
    for (const auto& line : source.code) {
        const bool isDescribed = openParentheses > 0
            || line.find("BOOST_DESCRIBE_") != std::string::npos
            || line.find("BOOST_DEFINE_") != std::string::npos;
        if (isDescribed) {
            openParentheses += std::ranges::count(line, '(') - std::ranges::count(line, ')');
        }
        if (isInstalled || isDescribed) {
            forEachIdentifier(line, [&](std::string_view identifier, std::size_t) {
                if (retiredWordIn(identifier)) {
                    stable[std::string(identifier)].insert(parentFolderOf(source));
                }
            });
        }
    }
}

std::vector<Finding> checkRetiredWords(const Source& source, const StableNames& stable)
{
    // Qt's layouts have stretch factors.
    const bool usesQt =
        source.path.starts_with("views/") || source.path.starts_with("tests/views/");
    std::vector<Finding> findings;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
        const auto& line = source.code[i];
        if (line.starts_with("TEST") || line.starts_with("INSTANTIATE_")) {
            continue;
        }
        forEachIdentifier(line, [&](std::string_view identifier, std::size_t column) {
            const auto retired = retiredWordIn(identifier);
            if (!retired || (usesQt && retired->word == "stretch")) {
                return;
            }
            // A bare word such as `most` may be a new local variable, unless it follows . -> or ::.
            const bool isMember = column > 0
                && std::string_view(".>:").find(line[column - 1]) != std::string_view::npos;
            const auto known = stable.find(identifier);
            if (known != stable.end()
                && (identifier != retired->word || isMember
                    || known->second.contains(parentFolderOf(source)))) {
                return;
            }
            findings.push_back({source.path, static_cast<int>(i) + 1,
                                std::string(identifier) + " has a retired word: write \""
                                    + std::string(retired->replacement) + "\" for \""
                                    + std::string(retired->word) + "\""});
        });
    }
    return findings;
}

} // namespace lightcone::tidy
