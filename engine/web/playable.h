#pragma once

#include "engine/web/page.h"
#include "engine/web/scenes/page_translations.h"

#include <optional>
#include <string>

/// What a playable page has in addition to a film.
namespace lightcone::web {

/// Why a run stays a film.
struct NotPlayableReason
{
    std::string_view sentence;
    bool isOwnProtocol = false;
};

/// Nothing if a page can run the source's scenario.
std::optional<NotPlayableReason> whyNotPlayable(const ExportSource&);

/// A script that gives a page the engine of a protocol. The error names the command that builds it.
Result<std::string> engineScript(const std::filesystem::path& resources, std::string_view protocol);

/// What Player::open() reads.
std::string playerConfigOf(const ExportSource&, const SiteNavigation&);

/// The elements that the player fills, its engine and its scripts.
Result<std::string> playerMarkup(const ExportSource&, const PageTranslations&,
                                 const SiteNavigation&);

} // namespace lightcone::web
