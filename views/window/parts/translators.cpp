#include "views/window/parts/translators.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>

namespace lightcone::window {

void Translators::setLanguage(const QString& language)
{
    QCoreApplication::removeTranslator(&m_own);
    QCoreApplication::removeTranslator(&m_qt);
    const bool chinese = language.startsWith(QStringLiteral("zh"));
    QLocale::setDefault(chinese ? QLocale(QStringLiteral("zh_CN"))
                                : QLocale(QLocale::English, QLocale::UnitedStates));
    if (chinese
        && m_qt.load(QStringLiteral("qtbase_zh_CN"),
                     QLibraryInfo::path(QLibraryInfo::TranslationsPath))) {
        QCoreApplication::installTranslator(&m_qt);
    }
    // English also needs a file, for its plural forms.
    if (m_own.load(chinese ? QStringLiteral(":/translations/lightcone_zh_CN.qm")
                           : QStringLiteral(":/translations/lightcone_en.qm"))) {
        QCoreApplication::installTranslator(&m_own);
    }
}

} // namespace lightcone::window
