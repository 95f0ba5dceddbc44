#include "app/desktop/library_groups.h"

#include "engine/modules/modules.h"
#include "engine/session/library/resources.h"
#include "views/common/run/protocol_translations.h"
#include "views/window/library_item.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>

namespace lightcone::desktop {

QString resources()
{
    const auto program = QCoreApplication::applicationFilePath().toStdString();
    return QString::fromStdString(
        session::resourceFolder(program, LIGHTCONE_RESOURCE_DIR).string());
}

std::vector<const node::Protocol*> inCourseOrder(const std::vector<session::LibraryEntry>& entries)
{
    std::vector<const node::Protocol*> protocols;
    const auto add = [&protocols](const node::Protocol* protocol) {
        if (protocol != nullptr && std::ranges::find(protocols, protocol) == protocols.end()) {
            protocols.push_back(protocol);
        }
    };
    for (const auto& entry : entries) {
        add(node::findProtocol(entry.folder));
    }
    for (const auto* protocol : node::catalog()) {
        add(protocol);
    }
    return protocols;
}

std::vector<panels::library::LessonGroup> libraryGroups(const QString& language)
{
    const auto folder = resources() + QStringLiteral("/scenarios");
    const auto paths = session::allLearningPaths(folder.toStdString());
    std::vector<session::LibraryEntry> entries;
    for (const auto& path : paths) {
        std::ranges::copy_if(path.lessons, std::back_inserter(entries),
                             [&](const auto& entry) { return entry.folder == path.id; });
    }
    std::vector<panels::library::LessonGroup> shelves;
    for (const auto* protocol : inCourseOrder(entries)) {
        const auto& card = protocol->card();
        const auto own = QString::fromStdString(modules::lessonFolderOf(card.id).string());
        const auto path = std::ranges::find(paths, card.id, &session::LearningPath::id);
        auto shelf =
            window::lessonGroupOf(path != paths.end() ? *path : session::LearningPath{card.id},
                                  own.isEmpty() ? folder : own, language);
        shelf.family = QString::fromStdString(card.family);
        shelf.title = common::run::ProtocolTranslations::text(card.id, card.title);
        shelf.summary = common::run::ProtocolTranslations::text(card.id, card.summary);
        shelves.push_back(std::move(shelf));
    }
    for (const auto& path : paths) {
        if (!path.title.empty() && node::findProtocol(path.id) == nullptr) {
            shelves.push_back(window::lessonGroupOf(path, folder, language));
        }
    }
    if (auto puzzles = window::puzzlesGroup(resources(), language); !puzzles.items.empty()) {
        shelves.push_back(std::move(puzzles));
    }
    if (auto real = window::realSystemsGroup(entries, language); !real.items.empty()) {
        shelves.push_back(std::move(real));
    }
    return shelves;
}

} // namespace lightcone::desktop
