#include "views/common/run/editing/setting_label.h"

#include <QRegularExpression>

namespace lightcone::common::run {

QString settingLabelOf(const QString& name, const QString& meaning,
                       const QString& translatedMeaning)
{
    static const QRegularExpression nounPhrase(QStringLiteral("^The ([^:,.;(]{1,40})[:,.;(]"));
    static const QRegularExpression clauseEnd(QStringLiteral("[:,;(：，。；（]"));
    static const QRegularExpression wordStart(QStringLiteral("(?<=[a-z])(?=[A-Z])|\\."));
    const auto phrase = nounPhrase.match(meaning);
    auto label = !phrase.hasMatch()
        ? QString(name).replace(wordStart, QStringLiteral(" ")).toLower()
        : translatedMeaning == meaning ? phrase.captured(1)
                                       : translatedMeaning.section(clauseEnd, 0, 0);
    label = label.trimmed();
    return label.left(1).toUpper() + label.mid(1);
}

} // namespace lightcone::common::run
