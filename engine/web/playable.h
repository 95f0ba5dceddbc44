#pragma once

#include "engine/web/page.h"
#include "engine/web/scenes/page_translations.h"

#include <optional>
#include <string>

/// What a playable page has in addition to a film.
namespace lightcone::web {

/// Why a run can be exported only as a film, and not as a playable page.
struct NotPlayableReason
{
    std::string_view sentence;
    bool isOwnProtocol = false;
};

/// Returns nullopt if a page can run the source's scenario.
std::optional<NotPlayableReason> whyNotPlayable(const ExportSource&);
std::optional<NotPlayableReason> whyNotPlayable(const std::string& scenario);

/// Returns a script that gives a page the engine for a protocol. If the engine is missing, the
/// error names the command that builds it.
Result<std::string> engineScript(const std::filesystem::path& resources, std::string_view protocol);

/// The variants of a protocol's playground, which are those of *New run* for single messages.
struct Playground
{
    /// Each field has its label, the index of its first option, and the labels of its options.
    std::vector<std::vector<std::string>> fields{};
    std::vector<std::string> scenarios{}; ///< the last field's option changes fastest
    std::size_t initial = 0; ///< an index into `scenarios`
    Duration startUp{};
};

/// Reads the protocol's new_run.json.
Result<Playground> playgroundOf(const std::filesystem::path& resources, const node::Card&,
                                const PageTranslations&);

/// Returns the JSON configuration that Player::open() reads.
std::string playerConfigOf(const ExportSource&, const SiteNavigation&);

/// Returns the markup of the player: the elements that it fills, its engine and its scripts.
Result<std::string> playerMarkup(const ExportSource&, const PageTranslations&,
                                 const SiteNavigation&);

} // namespace lightcone::web
