#include "views/window/library_item.h"

#include "engine/scenario/parser/real_systems.h"
#include "views/common/theme/text.h"
#include "views/window/lesson/narration.h"

#include <QCoreApplication>

#include <algorithm>

namespace lightcone::window {

panels::library::Item itemOf(const session::LibraryEntry& entry, const QString& language)
{
    const auto path = q(entry.file.string());
    const Translation translation(path, language);
    panels::library::Item item{translation.of(q(entry.title)), translation.of(q(entry.summary)),
                               path, entry.minutes};
    for (const auto& name : entry.injectedBugs) {
        item.mistakes << q(name);
    }
    item.core = entry.core;
    for (const auto& topic : entry.topics) {
        item.topics << q(topic);
    }
    item.englishTitle = q(entry.title);
    return item;
}

panels::library::ProtocolGroup shelfOf(const session::LearningPath& path, const QString& folder,
                                       const QString& language)
{
    const Translation translation(folder + QStringLiteral("/courses.txt"), language);
    const auto summary = translation.of(q(path.summary));
    panels::library::ProtocolGroup shelf{QStringLiteral("Across the protocols"),
                                         translation.of(q(path.title)),
                                         summary,
                                         {},
                                         summary,
                                         q(path.id)};
    for (const auto& entry : path.lessons) {
        shelf.items.push_back(itemOf(entry, language));
        shelf.items.back().borrowed = entry.folder != path.id;
    }
    return shelf;
}

panels::library::ProtocolGroup realSystemsShelf(const std::vector<session::LibraryEntry>& entries,
                                                const QString& language)
{
    panels::library::ProtocolGroup shelf{
        QStringLiteral("Real systems"),
        QCoreApplication::translate("lightcone::window::RealShelf", "Real systems"),
        QCoreApplication::translate(
            "lightcone::window::RealShelf",
            "Run the unmodified systems on this machine and see all their messages."),
        {},
        QCoreApplication::translate("lightcone::window::RealShelf",
                                    "A real system beside its simulation"),
        QStringLiteral("real systems")};
    for (const auto& entry : entries) {
        if (std::ranges::count(scenario::parser::realSystems, entry.folder) > 0) {
            shelf.items.push_back(itemOf(entry, language));
        }
    }
    return shelf;
}

} // namespace lightcone::window
