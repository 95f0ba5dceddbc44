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

/// Translations of texts that are built from templates: "becomes leader of term {}" also translates
/// "becomes leader of term 3". A place `{}` stands for any text, `{_}` for one without a blank;
/// both are copied. The translation can name a place by its number, as in `{2}`. In `{=}` and
/// `{2=}`, the copied text is translated too.
class Phrases
{
public:
    /// Adds the pairs of a file. Texts that are known already keep their translation. The error
    /// names the wrong line.
    Result<void> add(std::string_view text, const std::string& file = {});

    /// The translation of a text; nothing if no template fits. If several fit, the one with the
    /// longest fixed text is used.
    [[nodiscard]] std::optional<std::string> find(std::string_view text) const;

    /// The translation, or the text itself.
    [[nodiscard]] std::string operator()(std::string_view text) const;

    [[nodiscard]] bool empty() const { return m_texts.empty() && m_templates.empty(); }

private:
    /// A part of a translation: a fixed text, then perhaps a place.
    struct Part
    {
        std::string before;
        std::optional<std::size_t> place{}; ///< from 0
        bool translated = false;
    };

    struct Template
    {
        std::string text; ///< as in the file
        std::vector<std::string> fixed; ///< the texts before, between and after the places
        std::vector<bool> single; ///< for each place: it has no blank
        std::size_t length = 0; ///< of all fixed texts
        std::vector<Part> parts;
    };

    static Result<Template> templateOf(const Pair& pair, const std::string& file);
    static std::optional<std::vector<std::string_view>> match(const Template& phrase,
                                                              std::string_view text);
    [[nodiscard]] std::optional<std::string> find(std::string_view text, int depth) const;
    void sortIn(std::uint32_t number);

    std::map<std::string, std::string, std::less<>> m_texts; ///< those without a place
    std::vector<Template> m_templates;

    /// For each first byte of a text: the templates that can fit, those with the longest fixed text
    /// first.
    std::array<std::vector<std::uint32_t>, 256> m_byFirst;
};

/// Loads the translations of a protocol and its scenarios for a language ("zh_CN"). The sources are
/// scenarios/PROTOCOL/words.LANGUAGE.txt, the file of that name in scenarios/ (for all protocols),
/// and the translations of the protocol's scenarios. Missing files are skipped. Invalid files are
/// skipped and reported in `errors`.
/// `lessons` is the folder of a protocol that has none in `scenarios`.
Phrases phrasesOf(const std::filesystem::path& scenarios, std::string_view protocol,
                  std::string_view language, std::vector<Error>& errors,
                  const std::filesystem::path& lessons = {});

} // namespace lightcone::language
