#include "views/common/run/lesson_search.h"

#include <QHash>
#include <QLocale>

#include <algorithm>

namespace lightcone::common::run {

bool hasIdeographs(const QString& text)
{
    return std::ranges::any_of(text, [](QChar each) { return each.script() == QChar::Script_Han; });
}

int searchRank(const QString& typed, const SearchableLesson& lesson, const QString& path)
{
    static QHash<QStringList, std::vector<lessons::SearchTerm>> known;
    const auto language = QLocale().name();
    auto& terms = known[QStringList{language, lesson.file, path, lesson.title, lesson.summary}
                        + lesson.topics];
    if (terms.empty() && !typed.isEmpty()) {
        lessons::SearchableLesson read{
            {},
            {lesson.title.toStdString(), lesson.englishTitle.toStdString()},
            path.toStdString(),
            lesson.summary.toStdString(),
            lessons::narrationIn(lesson.file.toStdString(), language.toStdString()),
            lesson.core};
        for (const auto& topic : lesson.topics) {
            read.topics.push_back(topic.toStdString());
        }
        terms = termsOf(read);
    }
    return lessons::rankOf(typed.toStdString(), terms);
}

} // namespace lightcone::common::run
