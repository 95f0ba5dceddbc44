#pragma once

#include "engine/language/phrases.h"
#include "tests/resources/lessons.h"

#include <gtest/gtest.h>

#include <regex>
#include <set>
#include <string>
#include <vector>

/// Checks that the protocols' texts have Chinese translations.
namespace lightcone::session {

using language::Phrases;

inline Phrases chinese(const std::string& protocol)
{
    std::vector<Error> errors;
    auto phrases = language::phrasesOf(scenarioFolder(), protocol, "zh_CN", errors);
    for (const auto& error : errors) {
        ADD_FAILURE() << error.text();
    }
    return phrases;
}

/// Whether the text still contains English: three consecutive words outside quotes that cannot be
/// names from a user, a command or a type.
inline bool hasEnglish(const std::string& text)
{
    static const std::regex quoted("“[^”]*”");
    static const std::regex words("(^|[^a-zA-Z=.])([a-z]+ ){2}[a-z]+($|[^a-zA-Z=.])");
    return std::regex_search(std::regex_replace(text, quoted, ""), words);
}

inline void expectTranslated(const Phrases& phrases, const std::string& text,
                             const std::string& where)
{
    const auto translation = phrases.find(text);
    EXPECT_TRUE(translation) << where << " says, and words.zh_CN.txt lacks:\n" << text;
    EXPECT_FALSE(translation && hasEnglish(*translation)) << where << ": " << *translation;
}

/// Returns the protocols that have lessons. Other protocols need no translation.
inline std::vector<std::string> taughtProtocols()
{
    std::set<std::string> names;
    for (const auto& entry : loadLibrary(scenarioFolder())) {
        if (isLesson(entry)) {
            names.insert(entry.protocol);
        }
    }
    return {names.begin(), names.end()};
}

inline void expectAllTranslated(const Phrases& phrases, const Recording& recording,
                                const std::string& where)
{
    using trace::Kind;
    std::set<std::string> texts;
    trace::forEach(*recording.trace, EventId(1), EventId(recording.trace->size()),
                   [&](EventId, const trace::Event& event) {
                       if (!event.payload) {
                           return;
                       }
                       const bool refused =
                           event.kind == Kind::Reply && event.payload->name() == "Refusal";
                       if (event.kind != Kind::Note && event.kind != Kind::Violation && !refused) {
                           return;
                       }
                       const auto value = event.payload->describe();
                       const auto* text = value.find(refused ? "reason" : "text");
                       texts.insert(text->asText());
                   });
    for (const auto& text : texts) {
        expectTranslated(phrases, text, where);
    }
}

} // namespace lightcone::session
