# The window's code is one library; see README.md.

# What several views use; the headers that hold all of Qt take three times as long.
set(LIGHTCONE_VIEWS_HEADERS
    <algorithm> <array> <chrono> <functional> <map> <memory> <optional> <span> <string>
    <string_view> <variant> <vector> <fmt/format.h> <boost/describe.hpp> <boost/mp11.hpp>
    <QAbstractTableModel> <QAction> <QApplication> <QComboBox> <QContextMenuEvent> <QDialog>
    <QDialogButtonBox> <QDir> <QFileDialog> <QFileInfo> <QFormLayout> <QHBoxLayout> <QHeaderView>
    <QImage> <QInputDialog> <QKeyEvent> <QLabel> <QLineEdit> <QLocale> <QMenu> <QMessageBox>
    <QPainter> <QPushButton> <QRegularExpression> <QScrollArea> <QStyle> <QTimer> <QToolButton>
    <QToolTip> <QTreeView> <QVBoxLayout> <QWidget>)
set(LIGHTCONE_VIEWS_HEADERS "${LIGHTCONE_VIEWS_HEADERS}" PARENT_SCOPE)
set(LIGHTCONE_VIEWS_OWN_HEADERS engine/session/session.h views/common/run/run_view.h
                                views/common/theme/theme.h)
set(LIGHTCONE_VIEWS_OWN_HEADERS "${LIGHTCONE_VIEWS_OWN_HEADERS}" PARENT_SCOPE)
lightcone_add_pch(views HEADERS ${LIGHTCONE_VIEWS_HEADERS} OWN_HEADERS ${LIGHTCONE_VIEWS_OWN_HEADERS}
                  LIBRARIES ${LIGHTCONE_BASICS} Qt6::Widgets Qt6::Svg)

# The engine lays the pictures out and Qt paints them, so little time is spent here.
lightcone_sources(sources views)
add_library(lightcone_views STATIC ${sources})
lightcone_moc(lightcone_views)
target_link_libraries(lightcone_views PUBLIC lightcone_session Qt6::Widgets Qt6::Svg Qt6::Charts Qt6::DBus)
lightcone_compile_as(lightcone_views views)
