#pragma once

#include "engine/core/error.h"
#include "engine/language/pairs.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::language {

/// Translates texts that are built from templates: the entry "becomes leader of term {}" also
/// translates "becomes leader of term 3". The placeholder `{}` matches any text, and `{_}` matches
/// text without a space. The matched text is copied into the translation, which can refer to a
/// placeholder by number, as in `{2}`. With `{=}` and `{2=}`, the matched text is translated too.
class Phrases
{
public:
    /// Adds the pairs of a translation file. A text that is already known keeps its translation. An
    /// error names the invalid line.
    Result<void> add(std::string_view text, const std::string& file = {});

    /// Returns the translation of a text, or nullopt if no template matches. If several templates
    /// match, the one with the longest fixed text wins.
    [[nodiscard]] std::optional<std::string> find(std::string_view text) const;

    /// Returns the translation, or the text itself if there is none.
    [[nodiscard]] std::string operator()(std::string_view text) const;

    [[nodiscard]] bool empty() const { return m_texts.empty() && m_templates.empty(); }

private:
    /// A part of a translation: a fixed text, optionally followed by a placeholder.
    struct Part
    {
        std::string before;
        std::optional<std::size_t> place{}; ///< the placeholder's index, from 0
        bool translated = false;
    };

    struct Template
    {
        std::string text; ///< as in the file
        std::vector<std::string> fixed; ///< the texts around and between the placeholders
        std::vector<bool> single; ///< for each placeholder: true if it matches no space
        std::size_t length = 0; ///< the total length of the fixed texts
        std::vector<Part> parts;
    };

    static Result<Template> templateOf(const Pair& pair, const std::string& file);
    static std::optional<std::vector<std::string_view>> match(const Template& phrase,
                                                              std::string_view text);
    [[nodiscard]] std::optional<std::string> find(std::string_view text, int depth) const;
    void sortIn(std::uint32_t number);

    std::map<std::string, std::string, std::less<>> m_texts; ///< texts without placeholders
    std::vector<Template> m_templates;

    /// The indices of the templates that can match a text, by the text's first byte. Templates with
    /// longer fixed text come first.
    std::array<std::vector<std::uint32_t>, 256> m_byFirst;
};

/// Loads the translations of a protocol and its scenarios for a language ("zh_CN"). The sources are
/// scenarios/PROTOCOL/words.LANGUAGE.txt, the file of that name in scenarios/ (for all protocols),
/// and the translations of the protocol's scenarios. Missing files are skipped. Invalid files are
/// skipped and reported in `errors`. If the protocol has no folder in `scenarios`, pass its own
/// folder as `lessons`.
Phrases phrasesOf(const std::filesystem::path& scenarios, std::string_view protocol,
                  std::string_view language, std::vector<Error>& errors,
                  const std::filesystem::path& lessons = {});

} // namespace lightcone::language
